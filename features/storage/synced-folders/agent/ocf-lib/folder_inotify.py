"""inotify(7) for directories. Python's standard library has no binding."""
from __future__ import annotations

import ctypes
import os
import struct
from collections.abc import Iterator

MODIFY, ATTRIB, CLOSE_WRITE, MOVED_FROM, MOVED_TO, CREATE, DELETE = 0x2, 0x4, 0x8, 0x40, 0x80, 0x100, 0x200
UNMOUNT, OVERFLOW, EXCL_UNLINK = 0x2000, 0x4000, 0x4000000
WATCHED = MODIFY | ATTRIB | CLOSE_WRITE | MOVED_FROM | MOVED_TO | CREATE | DELETE | EXCL_UNLINK
HEADER = struct.Struct("iIII")
# Holds a full queue of the default length, with the longest names.
READ_BYTES = 5 << 20
# systemd and all other programs of root share the limit.
SHARE_OF_WATCHES = 0.25

libc = ctypes.CDLL(None)


def watches_allowed() -> float:
    try:
        with open("/proc/sys/fs/inotify/max_user_watches") as file:
            return int(file.read()) * SHARE_OF_WATCHES
    except OSError:
        return 0


class Inotify:
    """Closes itself when it cannot watch a directory, which frees all its watches."""

    def __init__(self, sessions: int) -> None:
        self.handle: int = libc.inotify_init1(os.O_NONBLOCK | os.O_CLOEXEC)
        self.allowed = watches_allowed() / sessions
        self.watches: set[int] = set()

    @property
    def is_open(self) -> bool:
        return self.handle >= 0

    def add(self, directory: str) -> int:
        watch: int = libc.inotify_add_watch(self.handle, os.fsencode(directory), WATCHED)
        self.watches.add(watch)
        if watch < 0 or len(self.watches) > self.allowed:
            self.close()
        return watch

    def remove(self, watch: int) -> None:
        libc.inotify_rm_watch(self.handle, watch)
        self.watches.discard(watch)

    def read(self) -> Iterator[tuple[int, int, str]]:
        """Watch, mask and name of each queued event."""
        try:
            events = os.read(self.handle, READ_BYTES) if self.is_open else b""
        except BlockingIOError:
            return
        end = 0
        while end < len(events):
            watch, mask, _, length = HEADER.unpack_from(events, end)
            end += HEADER.size + length
            yield watch, mask, os.fsdecode(events[end - length:end].rstrip(b"\0"))

    def close(self) -> None:
        if self.is_open:
            os.close(self.handle)
        self.handle = -1
