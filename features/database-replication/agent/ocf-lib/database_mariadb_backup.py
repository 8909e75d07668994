"""A physical copy of MariaDB. mariadb-backup reads local files, so the primary sends its stream to the standby.

The standby's server is stopped meanwhile, and the copy uses its port, which firewalls admit already. The standby announces
the fingerprint of its certificate through Pacemaker. The primary proves that it knows the replication's password.
"""
from __future__ import annotations

import hashlib
import hmac
import json
import resource
import shutil
import socket
import ssl
import struct
import subprocess
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import IO

from database_host import RUNTIME, Json, Record, make_certificate, make_folder, size_of
from database_layouts import MARIADB
from understudy.commands import ENVIRONMENT, Failure, run

PROGRAM = Path("/usr/bin/mariadb-backup")
CHUNK = 2**20
CONNECT_SECONDS = 60
LENGTH = struct.Struct("!I")


def is_installed() -> bool:
    return PROGRAM.exists()


def size_of_files(data: Path) -> int:
    return size_of(data, without=["understudy-*", "ib_logfile*", "ibtmp*"])


def allow_open_files() -> None:
    """mariadb-backup can hold a file for each table, and Pacemaker's soft limit is 1024."""
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))


def proof(settings: Json, fingerprint: str) -> bytes:
    return hmac.digest(settings["password"].encode(), fingerprint.encode(), "sha256")


def wait_while_alive(link: socket.socket) -> None:
    """The backup can wait for a lock for any time, so only a dead peer ends the copy."""
    link.settimeout(None)
    link.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in ((socket.TCP_KEEPIDLE, 10), (socket.TCP_KEEPINTVL, 5), (socket.TCP_USER_TIMEOUT, 120_000)):
        link.setsockopt(socket.IPPROTO_TCP, option, value)


def put(link: socket.socket, frame: bytes) -> None:
    link.sendall(LENGTH.pack(len(frame)) + frame)


def take(stream: IO[bytes]) -> bytes:
    def exactly(count: int) -> bytes:
        if count > CHUNK or len(data := stream.read(count)) < count:
            raise Failure("the primary broke off the copy")
        return data

    return exactly(LENGTH.unpack(exactly(LENGTH.size))[0])


def last_lines(log: IO[bytes]) -> str:
    log.seek(max(0, log.seek(0, 2) - 400))
    return " ".join(log.read().decode(errors="replace").split())


def send(settings: Json, standby: str, fingerprint: str, login: Path) -> None:
    """The frames: proof, size, the stream, an empty one, and the error if there is one."""
    allow_open_files()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    nodes = settings["nodes"]
    with context.wrap_socket(socket.create_connection((nodes[standby], settings["port"]), 10,
                                                      (nodes[settings["node"]], 0))) as link:
        if hashlib.sha256(link.getpeercert(True) or b"").hexdigest() != fingerprint:
            raise Failure(f"{standby} has another certificate than it announced")
        wait_while_alive(link)
        put(link, proof(settings, fingerprint))
        put(link, b"%d" % size_of_files(Path(settings["data"])))
        with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile() as log, subprocess.Popen(
                [PROGRAM, f"--defaults-extra-file={login}", "--backup", "--stream=mbstream", f"--target-dir={folder}"],
                stdout=subprocess.PIPE, stderr=log, env={**ENVIRONMENT, "HOME": folder}) as backup:
            try:
                while backup.stdout and (chunk := backup.stdout.read(CHUNK)):
                    put(link, chunk)
                put(link, b"")
                put(link, json.dumps(last_lines(log) if backup.wait() else None).encode())
                # Closing with unread data would reset the connection, and lose its last frames.
                link.recv(1)
            finally:
                backup.kill()


def accept(settings: Json, primary: str, progress: Record) -> IO[bytes]:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.TemporaryDirectory(dir=RUNTIME) as folder:
        file = Path(folder, "receiver.pem")
        make_certificate(file, "root")
        context.load_cert_chain(file)
        fingerprint = hashlib.sha256(ssl.PEM_cert_to_DER_cert(run("openssl", "x509", "-in", file))).hexdigest()
    address, port = settings["nodes"][settings["node"]], settings["port"]
    with socket.create_server((address, port), family=socket.AF_INET6 if ":" in address else socket.AF_INET) as listener:
        listener.settimeout(1)
        progress.save(receiver=fingerprint)
        deadline = time.monotonic() + CONNECT_SECONDS
        while time.monotonic() < deadline:
            # Clients of the database knock here too.
            with suppress(OSError, Failure), listener.accept()[0] as plain:
                plain.settimeout(3)
                with context.wrap_socket(plain, server_side=True) as link:
                    stream = link.makefile("rb")
                    if hmac.compare_digest(take(stream), proof(settings, fingerprint)):
                        wait_while_alive(link)
                        return stream
    raise Failure(f"{primary} does not send the copy: it must reach port {port} of {address}")


def receive(settings: Json, primary: str, progress: Record) -> tuple[str, int]:
    """Leaves a data folder that is ready to start. Returns its place in the primary's binary log."""
    allow_open_files()
    data = Path(settings["data"])
    make_folder(data, "mysql", MARIADB.data_mode)
    with accept(settings, primary, progress) as stream, tempfile.TemporaryFile() as log:
        progress.save(receiver=None, total=int(take(stream)))
        if shutil.disk_usage(data).free < progress["total"]:
            raise Failure(f"{data.parent} has no room for a copy of {progress['total'] >> 20} MB")
        unpack = subprocess.Popen(["mbstream", "-x", "-C", data], stdin=subprocess.PIPE, stderr=log, env=ENVIRONMENT,
                                  user="mysql", group="mysql", extra_groups=[])
        error = None
        with suppress(BrokenPipeError), unpack:
            while unpack.stdin and (chunk := take(stream)):
                unpack.stdin.write(chunk)
            error = json.loads(take(stream))
        if error is not None or unpack.wait():
            raise Failure(f"mariadb-backup failed: {error or last_lines(log)}")
    run(PROGRAM, "--prepare", f"--target-dir={data}", user="mysql", timeout=None)
    run("sync", "--file-system", data, timeout=None)
    for info in data.glob("*backup_binlog_info"):
        name, offset, *_ = info.read_text().split()
        for file in [*data.glob("xtrabackup_*"), *data.glob("mariadb_backup_*"), *data.glob("understudy-*")]:
            if file.is_file():
                file.unlink()
        return name, int(offset)
    raise Failure("the primary writes no binary log")
