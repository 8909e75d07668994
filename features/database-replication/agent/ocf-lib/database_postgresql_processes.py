"""The processes of a PostgreSQL server. They can outlive the postmaster and its lock file."""
from __future__ import annotations

import os
import signal
import socket
import struct
from contextlib import suppress
from pathlib import Path

from database_host import HUNG_SECONDS, is_running, seconds_left, wait_until


def processes_of(data: Path) -> list[int]:
    """They work in the data folder. If that was moved or removed, the postmaster's arguments still name it."""
    folders: dict[int, os.stat_result] = {}
    own: list[os.stat_result] = []
    with suppress(OSError):
        own.append(data.stat())
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with suppress(OSError):
            if Path(f"/proc/{pid}/comm").read_bytes() in (b"postgres\n", b"postmaster\n"):
                folders[pid] = os.stat(f"/proc/{pid}/cwd")
                # A container can use the same path.
                if is_running(pid, f"\0-D\0{data}\0") and os.path.samefile(f"/proc/{pid}/root", "/"):
                    own.append(folders[pid])
    return [pid for pid, folder in folders.items() if any(os.path.samestat(folder, each) for each in own)]


def end_processes(data: Path) -> bool:
    """SIGQUIT is PostgreSQL's immediate shutdown."""
    for how in (signal.SIGQUIT, signal.SIGKILL):
        for pid in processes_of(data):
            with suppress(ProcessLookupError):
                os.kill(pid, how)
        if wait_until(lambda: not processes_of(data), min(HUNG_SECONDS, seconds_left() / 2)):
            return True
    return False


def is_replay_asleep(data: Path) -> bool:
    """While it has WAL to replay, the startup process runs or waits for a disk. With a stream, more is coming."""
    pids = processes_of(data)
    if any(is_running(pid, ": walreceiver ") for pid in pids):
        return False
    with suppress(OSError):
        return any(is_running(pid, ": startup ") and "(postgres) S " in Path(f"/proc/{pid}/stat").read_text() for pid in pids)
    return False


def is_full(socket_file: str) -> bool:
    """Whether no backend is left. psql prints that refusal in the server's language, and without its code."""
    start_up = struct.pack("!I", 3 << 16) + b"user\0postgres\0\0"
    with suppress(OSError), socket.socket(socket.AF_UNIX) as link:
        link.settimeout(5)
        link.connect(socket_file)
        link.sendall(struct.pack("!I", len(start_up) + 4) + start_up)
        return b"\0C53300\0" in link.recv(4096)
    return False
