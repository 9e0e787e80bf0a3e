"""Stand-ins for the system's resolver and dial, below whatever the HTTP library calls."""

import socket
from collections.abc import Callable

import pytest

Place = tuple[str, int]


def named(monkeypatch: pytest.MonkeyPatch, *looks: tuple[str, ...]) -> list[str]:
    """Have names resolve to these addresses, look by look; the names asked for are given back."""
    asked: list[str] = []
    remaining = list(looks)
    system = socket.getaddrinfo

    def resolve(host: str, port: int, *_: object, **__: object) -> list[tuple[object, ...]]:
        try:  # an address resolves to itself, whoever owns the name
            return list(system(host, port, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST))
        except socket.gaierror:
            asked.append(host)
        addresses = remaining.pop(0) if len(remaining) > 1 else remaining[0]
        return [(socket.AF_INET, socket.SOCK_STREAM, 6, "", (address, port)) for address in addresses]

    monkeypatch.setattr(socket, "getaddrinfo", resolve)
    return asked


def dialled(monkeypatch: pytest.MonkeyPatch, route: Callable[[Place], Place] | None = None) -> list[str]:
    """The addresses that sockets connect to. Each is refused, unless a `route` says where it leads."""
    addresses: list[str] = []
    system = socket.socket.connect

    def connect(self: socket.socket, place: Place) -> None:
        addresses.append(place[0])
        if route is None:
            raise ConnectionRefusedError(111, "refused")
        system(self, route(place))

    monkeypatch.setattr(socket.socket, "connect", connect)
    return addresses
