"""One local connection for the queries of an action, with PostgreSQL's simple query protocol and peer authentication.

Starting psql and a backend for each query costs several times as much as the query.
"""
from __future__ import annotations

import os
import pwd
import socket
import struct
from contextlib import suppress
from typing import Iterator

from understudy.commands import Failure

# The socket's file, the user and the database.
Target = tuple[str, str, str]
PROTOCOL_VERSION = struct.pack("!HH", 3, 0)
AUTHENTICATED = bytes(4)


def message(kind: bytes, body: bytes) -> bytes:
    return kind + struct.pack("!I", len(body) + 4) + body


def receive(link: socket.socket, size: int) -> bytes:
    data = bytearray()
    while len(data) < size:
        if not (more := link.recv(min(size - len(data), 65536))):
            raise ConnectionError("PostgreSQL closed the connection")
        data += more
    return bytes(data)


def rows(link: socket.socket) -> Iterator[str]:
    """Until the server is ready again. A row's only value follows the number of columns and its length."""
    while True:
        kind, length = struct.unpack("!cI", receive(link, 5))
        body = receive(link, length - 4)
        if kind == b"Z":
            return
        if kind == b"E" or (kind == b"R" and body != AUTHENTICATED):
            raise ConnectionError("PostgreSQL refused")
        if kind == b"D":
            yield body[6:].decode(errors="replace")


class Session:
    def __init__(self, options: str) -> None:
        self._options = options
        self._link: socket.socket | None = None
        self._target: Target | None = None

    def ask(self, target: Target, text: str, timeout: float) -> str:
        """For a query with one column. Returns a line per row. Raises Failure at the timeout, and otherwise OSError."""
        try:
            link = self._link if self._link and target == self._target else self._connect(target, timeout)
            link.settimeout(timeout)
            link.sendall(message(b"Q", f"{text}\0".encode()))
            return "\n".join(rows(link)).strip()
        except OSError as error:
            self.close()
            if isinstance(error, socket.timeout):
                raise Failure(f"PostgreSQL did not answer within {timeout} s") from None
            raise

    def _connect(self, target: Target, timeout: float) -> socket.socket:
        self.close()
        file, user, database = self._target = target
        link = self._link = socket.socket(socket.AF_UNIX)
        link.settimeout(timeout)
        before = os.geteuid()
        os.seteuid(pwd.getpwnam("postgres").pw_uid)
        try:
            link.connect(file)
        finally:
            os.seteuid(before)
        terms = f"user\0{user}\0database\0{database}\0application_name\0understudy\0options\0{self._options}\0\0"
        link.sendall(message(b"", PROTOCOL_VERSION + terms.encode()))
        list(rows(link))
        return link

    def close(self) -> None:
        if self._link:
            with suppress(OSError), self._link:
                self._link.send(message(b"X", b""))
        self._link = None

    def __del__(self) -> None:
        self.close()
