"""An object store for tests: enough of the S3 protocol for Arrow to list, read and write, on loopback, in memory."""

import hashlib
import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from io import BytesIO
from typing import BinaryIO
from urllib.parse import parse_qsl, unquote, urlsplit
from xml.sax.saxutils import escape

import pytest

KEYS = {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test", "AWS_EC2_METADATA_DISABLED": "true"}
_RANGE = re.compile(r"bytes=(\d+)-(\d*)")
_XML = '<?xml version="1.0" encoding="UTF-8"?>'
_PAGE = 3
"""Objects in one answer to a listing: few, so that listings go over several."""


class Store(ThreadingHTTPServer):
    """What the buckets hold, by `bucket/key`. `refused` maps parts of a path to the status they are answered with."""

    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.buckets = {"news"}
        self.objects: dict[str, bytes] = {}
        self.parts: dict[str, dict[int, bytes]] = {}
        self.refused: dict[str, int] = {}
        self.lock = threading.Lock()


class _Handler(BaseHTTPRequestHandler):
    server: Store
    protocol_version = "HTTP/1.1"

    def log_message(self, *_: object) -> None:
        """Nothing: requests are no news."""

    def _asked(self) -> tuple[str, str, dict[str, str]]:
        """The path, the bucket, and what is asked for besides."""
        address = urlsplit(self.path)
        path = unquote(address.path).removeprefix("/")
        bucket = path.partition("/")[0]
        # A slash at the end belongs to a key (so a folder is marked), but not to a bucket.
        path = bucket if path == f"{bucket}/" else path
        return path, bucket, dict(parse_qsl(address.query, keep_blank_values=True))

    def _answer(self, status: int, body: bytes = b"", **headers: str) -> None:
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        if "Content_Length" not in headers:
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def _fails(self, path: str, bucket: str) -> bool:
        status = next((status for part, status in self.server.refused.items() if part in path), 0)
        code = {403: "AccessDenied", 500: "InternalError"}.get(status, "")
        if not status and bucket not in self.server.buckets:
            status, code = 404, "NoSuchBucket"
        if status:
            self._answer(status, f"{_XML}<Error><Code>{code}</Code><Message>{code}</Message></Error>".encode())
        return bool(status)

    def do_HEAD(self) -> None:
        """Whether an object or a bucket is there."""
        path, bucket, _ = self._asked()
        if self._fails(path, bucket):
            return
        if path == bucket:
            self._answer(200)
        elif path in self.server.objects:
            self._answer(200, Content_Length=str(len(self.server.objects[path])), Last_Modified=_MODIFIED)
        else:
            self._answer(404)

    def do_GET(self) -> None:
        """A listing, or an object or a part of it."""
        path, bucket, asked = self._asked()
        if self._fails(path, bucket):
            return
        if path == bucket:
            self._answer(200, self._listing(bucket, asked), Content_Type="application/xml")
            return
        body = self.server.objects.get(path)
        if body is None:
            self._answer(404, f"{_XML}<Error><Code>NoSuchKey</Code></Error>".encode())
        elif found := _RANGE.match(self.headers.get("Range", "")):
            first, last = int(found[1]), min(int(found[2] or len(body)), len(body) - 1)
            said = f"bytes {first}-{last}/{len(body)}"
            self._answer(206, body[first : last + 1], Content_Range=said, Last_Modified=_MODIFIED)
        else:
            self._answer(200, body, Last_Modified=_MODIFIED)

    def _listing(self, bucket: str, asked: dict[str, str]) -> bytes:
        prefix, delimiter = asked.get("prefix", ""), asked.get("delimiter", "")
        names = sorted(key.partition("/")[2] for key in self.server.objects if key.startswith(f"{bucket}/"))
        found: dict[str, str] = {}
        for name in (name for name in names if name.startswith(prefix)):
            rest = name[len(prefix) :]
            if delimiter and delimiter in rest:
                folder = escape(prefix + rest.partition(delimiter)[0] + delimiter)
                found[folder] = f"<CommonPrefixes><Prefix>{folder}</Prefix></CommonPrefixes>"
            else:
                size = len(self.server.objects[f"{bucket}/{name}"])
                found[name] = (
                    f"<Contents><Key>{escape(name)}</Key><Size>{size}</Size>"
                    "<LastModified>2025-06-09T10:00:00.000Z</LastModified></Contents>"
                )
        start = int(asked.get("continuation-token", "0"))
        end = start + min(_PAGE, int(asked.get("max-keys", "1000")))
        more = end < len(found)
        following = f"<NextContinuationToken>{end}</NextContinuationToken>" if more else ""
        rows = list(found.values())[start:end]
        return (
            f"{_XML}<ListBucketResult><Name>{bucket}</Name><Prefix>{escape(prefix)}</Prefix>"
            f"<KeyCount>{len(rows)}</KeyCount><IsTruncated>{str(more).lower()}</IsTruncated>{following}"
            f"{''.join(rows)}</ListBucketResult>"
        ).encode()

    def _body(self) -> bytes:
        """What was sent; taken out of the pieces in which it may come, HTTP's own and those of S3 in them."""
        if "chunked" in self.headers.get("Transfer-Encoding", ""):
            body = _whole(self.rfile)
        else:
            body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        return _whole(BytesIO(body)) if "aws-chunked" in self.headers.get("Content-Encoding", "") else body

    def do_PUT(self) -> None:
        """An object, or a part of one that is written in parts."""
        path, bucket, asked = self._asked()
        body = self._body()
        if self._fails(path, bucket):
            return
        with self.server.lock:
            if "uploadId" in asked:
                self.server.parts[asked["uploadId"]][int(asked["partNumber"])] = body
            elif path != bucket:
                self.server.objects[path] = body
        self._answer(200, ETag=f'"{hashlib.md5(body).hexdigest()}"')

    def do_POST(self) -> None:
        """The beginning or the end of an object in parts."""
        path, bucket, asked = self._asked()
        self._body()
        if self._fails(path, bucket):
            return
        with self.server.lock:
            if "uploads" in asked:
                upload = str(len(self.server.parts))
                self.server.parts[upload] = {}
                said = f"<UploadId>{upload}</UploadId>"
                self._answer(
                    200, f"{_XML}<InitiateMultipartUploadResult>{said}</InitiateMultipartUploadResult>".encode()
                )
            else:
                parts = self.server.parts[asked["uploadId"]]
                self.server.objects[path] = b"".join(parts[number] for number in sorted(parts))
                done = '<CompleteMultipartUploadResult><ETag>"1"</ETag></CompleteMultipartUploadResult>'
                self._answer(200, f"{_XML}{done}".encode())

    def do_DELETE(self) -> None:
        """An object, or parts that are given up."""
        path, bucket, asked = self._asked()
        if self._fails(path, bucket):
            return
        if "uploadId" not in asked:
            self.server.objects.pop(path, None)
        self._answer(204)


def _whole(pieces: BinaryIO) -> bytes:
    """The pieces together, each of which comes behind its size; what follows the last one is left out."""
    found = b""
    while size := int(pieces.readline().split(b";")[0], 16):
        found += pieces.read(size)
        pieces.readline()
    while pieces.readline().strip():
        pass
    return found


_MODIFIED = "Mon, 09 Jun 2025 10:00:00 GMT"


@contextmanager
def object_store(monkeypatch: pytest.MonkeyPatch) -> Iterator[Store]:
    """A store that `s3://` addresses lead to, with one bucket, `news`."""
    store = Store()
    for name, value in KEYS.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setenv("AWS_ENDPOINT_URL", f"http://127.0.0.1:{store.server_port}")
    monkeypatch.setenv("AWS_REGION", "eu-west-1")
    threading.Thread(target=store.serve_forever, args=(0.05,), daemon=True).start()
    try:
        yield store
    finally:
        store.shutdown()
        store.server_close()
