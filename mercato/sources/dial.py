"""The guard at the dial: a name is resolved once, every address it has is checked, and one of those is dialled."""

import ipaddress
import socket
import time
from collections.abc import Iterable
from functools import cache
from ssl import SSLContext
from typing import Any

import httpcore2
import httpx2

from mercato.errors import SourceUnusable

_IP = ipaddress.IPv4Address | ipaddress.IPv6Address
# What Python takes for global, or some versions of it do, and is not a place for pages.
_CLOSED = tuple(
    map(
        ipaddress.ip_network,
        (
            "168.63.129.16/32",  # Azure tells its machines about themselves here
            "192.0.0.0/24",  # kept for protocols; Oracle's metadata is at .192
            "192.88.99.0/24",  # the way into 6to4
            "fec0::/10",  # site-local
            # Tunnels and translators: behind each address stands one of IPv4, which may be anywhere.
            "2002::/16",  # 6to4
            "2001::/32",  # Teredo
            "64:ff9b::/96",  # NAT64
            "64:ff9b:1::/48",  # NAT64 within a network
            "3fff::/20",  # for documentation
        ),
    )
)
# Before the last 32 bits of an address of ISATAP, a tunnel too; one more bit says whether the rest is unique.
_ISATAP, _ISATAP_MASK = 0x00005EFE, 0xFDFFFFFF
_ADVICE = "If the host is your own, name it in MERCATO_ALLOWED_HOSTS; a page can also be saved and read as a file."


def is_open_internet(address: _IP) -> bool:
    """Whether an address may be dialled: not this machine, a private network, a tunnel, or a cloud's metadata."""
    if isinstance(address, ipaddress.IPv6Address):
        if address.ipv4_mapped is not None:
            return is_open_internet(address.ipv4_mapped)
        if (int(address) >> 32) & _ISATAP_MASK == _ISATAP:
            return False
    if any(address in network for network in _CLOSED):
        return False
    return address.is_global and not address.is_multicast and not address.is_reserved


def refuse_literal(host: str, allowed: frozenset[str]) -> None:
    """Refuse a host that is itself an address outside the open internet, or this machine's name."""
    if host in allowed:
        return
    try:
        address = ipaddress.ip_address(host.strip("[]").split("%")[0])
    except ValueError:
        name = host.rstrip(".").lower()
        if name == "localhost" or name.endswith(".localhost"):
            raise _refused(host, "this machine") from None
        return
    if not is_open_internet(address):
        raise _refused(host, str(address))


def checked_addresses(host: str, port: int, allowed: frozenset[str]) -> list[str]:
    """The addresses of a host, in the resolver's order; SourceUnusable where one of them must not be dialled."""
    try:
        found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError) as error:
        raise SourceUnusable(f"{host}: no address is known for this name ({error}). Check the spelling.") from error
    addresses = list(dict.fromkeys(str(info[4][0]) for info in found))
    if host not in allowed:
        for address in addresses:
            if not is_open_internet(ipaddress.ip_address(address.split("%")[0])):
                raise _refused(host, address)
    return addresses


def _refused(host: str, address: str) -> SourceUnusable:
    return SourceUnusable(f"{host}: leads to {address}, which is not on the open internet. {_ADVICE}")


class TimedStream(httpcore2.NetworkStream):
    """A connection with one deadline for everything, so that a server can't keep it open by dripping."""

    def __init__(self, stream: httpcore2.NetworkStream, deadline: float) -> None:
        self._stream = stream
        self._deadline = deadline

    def _left(self, timeout: float | None) -> float:
        left = self._deadline - time.monotonic()
        if left <= 0:
            raise httpcore2.ReadTimeout("the time for this address is used up")
        return left if timeout is None else min(timeout, left)

    def read(self, max_bytes: int, timeout: float | None = None) -> bytes:
        """Read, as long as time is left."""
        return self._stream.read(max_bytes, self._left(timeout))

    def write(self, buffer: bytes, timeout: float | None = None) -> None:
        """Write, as long as time is left."""
        self._stream.write(buffer, self._left(timeout))

    def close(self) -> None:
        """Close the connection."""
        self._stream.close()

    def start_tls(
        self, ssl_context: SSLContext, server_hostname: str | None = None, timeout: float | None = None
    ) -> httpcore2.NetworkStream:
        """Encrypt; the certificate is checked against the host's name, not against the address dialled."""
        return TimedStream(self._stream.start_tls(ssl_context, server_hostname, self._left(timeout)), self._deadline)

    def get_extra_info(self, info: str) -> Any:
        """What the connection knows of itself."""
        return self._stream.get_extra_info(info)


class GuardedBackend(httpcore2.SyncBackend):
    """Dials checked addresses only; what was checked is what is dialled, whatever the name resolves to next."""

    def __init__(self, allowed: frozenset[str], seconds: float) -> None:
        self._allowed = allowed
        self._seconds = seconds

    def connect_tcp(
        self,
        host: str,
        port: int,
        timeout: float | None = None,
        local_address: str | None = None,
        socket_options: Iterable[Any] | None = None,
    ) -> httpcore2.NetworkStream:
        """Connect to the first of the host's addresses that answers."""
        deadline = time.monotonic() + self._seconds
        failure: Exception | None = None
        for address in checked_addresses(host, port, self._allowed):
            left = max(0.01, deadline - time.monotonic())
            try:
                stream = super().connect_tcp(address, port, min(timeout or left, left), local_address, socket_options)
                return TimedStream(stream, deadline)
            except (httpcore2.ConnectError, httpcore2.ConnectTimeout) as error:
                failure = error
        raise failure or httpcore2.ConnectError(f"{host} has no address")


@cache
def _tls_context() -> SSLContext:
    """One for all clients: loading the system's certificates takes longer than fetching most pages."""
    return httpx2.create_ssl_context(trust_env=False)


class GuardedTransport(httpx2.HTTPTransport):
    """The usual transport with the guarded dial in place of its own."""

    def __init__(self, allowed: frozenset[str], seconds: float, connections: int = 4) -> None:
        context = _tls_context()
        super().__init__(verify=context, trust_env=False)  # else it loads all certificates once more
        self._pool.close()
        self._pool = httpcore2.ConnectionPool(
            ssl_context=context,
            max_connections=connections,
            # A connection has one deadline and one look-up behind it: it serves one request.
            max_keepalive_connections=0,
            network_backend=GuardedBackend(allowed, seconds),
        )
