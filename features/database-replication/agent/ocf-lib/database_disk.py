"""Notices a disk that hangs while the primary still answers from its cache."""
from __future__ import annotations

import fcntl
import subprocess
import time
from contextlib import suppress
from pathlib import Path
from typing import Callable

from understudy.commands import ENVIRONMENT, Failure

#: Storage may hold back I/O for about two minutes while it fails over itself.
HANG_SECONDS = 150
READ_EVERY_SECONDS = 10


def age_of(record: Path) -> float:
    return time.monotonic() - float(record.read_text() or 0)


def is_reading(record: Path) -> bool:
    with record.open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            if age_of(record) >= HANG_SECONDS:
                raise Failure(f"the disk has not answered for {HANG_SECONDS} s") from None
            return True
    return False


def check_disk(record: Path, files: Callable[[], list[Path]]) -> None:
    """Reads a block of each file past the cache. A read that hangs cannot be killed, so children do it, and hold the record's lock."""
    with suppress(OSError):
        if is_reading(record) or age_of(record) < READ_EVERY_SECONDS:
            return
        record.write_text(str(time.monotonic()))
        with record.open() as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            for file in files():
                command = ["dd", f"if={file}", "iflag=direct,nofollow", "bs=4096", "count=1"]
                subprocess.Popen(command, env=ENVIRONMENT, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, pass_fds=[lock.fileno()])


def await_disk(record: Path) -> None:
    """A server cannot stop on a disk that hangs. A failed stop fences the node, so the failover need not wait for the timeout."""
    with suppress(OSError):
        while is_reading(record):
            time.sleep(0.01)
