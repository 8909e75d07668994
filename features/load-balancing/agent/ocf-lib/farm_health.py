"""Whether this server's own service answers."""
from __future__ import annotations

import hashlib
import http.client
import socket
import ssl
import time
from typing import NamedTuple

from farm_settings import Json, Settings
from understudy.tcp import is_listening

TIMEOUT_SECONDS = 2
PAGE_BYTES = 2**20
# HAProxy's checks see only what fits its buffer.
SEARCHED_BYTES = 15_000


class Answer(NamedTuple):
    # None: it answers.
    fault: str | None
    detail: str = ""
    # Digest of the page.
    page: str | None = None


def ask(address: str, check: Json) -> Answer:
    try:
        with socket.create_connection((address, check["port"]), TIMEOUT_SECONDS) as connection:
            if check["kind"] == "tcp":
                return Answer(None)
            if check["kind"] == "http":
                return read_page(connection, check)
            # The server asks itself, by an address that its certificate does not name.
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
            with context.wrap_socket(connection, server_hostname=check["host"] or None) as encrypted:
                return read_page(encrypted, check)
    except ConnectionRefusedError:
        return Answer("service")
    except (OSError, ValueError, http.client.HTTPException) as error:
        return Answer("check", ascii(str(error))[1:-1][:200])


def read_page(connection: socket.socket, check: Json) -> Answer:
    host = check["host"] or "localhost"
    connection.sendall(f"GET {check['path']} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n".encode())
    with http.client.HTTPResponse(connection) as response:
        response.begin()
        if response.status >= http.client.BAD_REQUEST:
            return Answer("check", f"HTTP {response.status}")
        body, deadline = b"", time.monotonic() + TIMEOUT_SECONDS
        while len(body) < PAGE_BYTES and (part := response.read1(PAGE_BYTES - len(body))):
            if time.monotonic() > deadline:
                raise TimeoutError("timed out")
            body += part
    if check["text"].encode() not in body[:SEARCHED_BYTES]:
        return Answer("text")
    return Answer(None, page=hashlib.sha256(body).hexdigest()[:16])


class Health:
    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.answer = self._ask()

    def watch(self) -> None:
        """Checks once a second, and at once when the port opens or closes. A failure counts when it repeats."""
        while True:
            was_open = self._is_open()
            answer = self._ask()
            self.answer = self._ask() if answer.fault and not self.answer.fault else answer
            for _ in range(10):
                time.sleep(0.1)
                if self._is_open() != was_open:
                    break

    def _is_open(self) -> bool:
        return is_listening(self.settings.check["port"])

    def _ask(self) -> Answer:
        settings = self.settings
        return ask(settings.ip if settings.mechanism == "shares" else settings.own["address"], settings.check)
