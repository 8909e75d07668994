"""Keeps the files that rounds delete or replace on this node, as kept/TIME/PATH, for a time and within a limit of space."""
from __future__ import annotations

import fcntl
import os
import shutil
import time
from collections.abc import Generator
from contextlib import contextmanager, suppress
from datetime import datetime, timezone

from folder_config import Folder
from folder_tree import copy_out, files_in, parents_of, remove_with_parents
from understudy.commands import Failure

BLOCK = 4096
# Pacemaker and the system need the same file system.
RESERVE_SHARE, RESERVE_MAX = 0.1, 2 << 30
# Versions that must not be lost may use the rest of the reserve.
LAST_RESERVE = 256 << 20
# Making room reads all kept files, so it frees more than one round needs.
REFILL_SHARE = 0.9
# What a round may displace unless a person approved it. A larger file gets only free space.
DISPLACED_SHARE = 0.25


def new_batch() -> str:
    return datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%S.%fZ")


def time_of(batch: str) -> float | None:
    """None: the directory is not a batch."""
    try:
        return datetime.strptime(batch[:15], "%Y%m%dT%H%M%S").replace(tzinfo=timezone.utc).timestamp()
    except ValueError:
        return None


def names_in(directory: str) -> list[str]:
    try:
        return sorted(os.listdir(directory))
    except FileNotFoundError:
        return []


def space_for(path: str, size: int, counted: set[str]) -> int:
    """Whole blocks, with the directories that are not in `counted` yet."""
    return (max(1, -(-size // BLOCK)) + len(set(parents_of(path)) - counted)) * BLOCK


def spare_bytes(folder: Folder, reserve: int = RESERVE_MAX) -> float:
    disk = shutil.disk_usage(folder.local)
    return disk.free - min(reserve, disk.total * RESERVE_SHARE)


def require_room(folder: Folder, files: list[tuple[int, str]]) -> None:
    """`files`: size and path of versions that must not be lost."""
    needed = sum(size + BLOCK for size, _ in files)
    if files and needed > spare_bytes(folder, LAST_RESERVE):
        raise Failure(f"{os.uname().nodename} has no room in /var/lib/understudy to keep {-(-needed >> 20)} MiB of old versions, "
                      f"such as {max(files)[1]!r}: free space, or move those files out of the folder there")


@contextmanager
def hold_batches(folder: Folder, mode: int) -> Generator[bool, None, None]:
    """A restore holds them shared, so that the rounds which it causes do not remove the files that it still needs."""
    with open(f"{folder.local}/batches.lock", "w") as lock:
        is_held = False
        with suppress(BlockingIOError):
            fcntl.flock(lock, mode)
            is_held = True
        yield is_held


class Store:
    def __init__(self, folder: Folder, days: int, mib: int) -> None:
        self.folder, self.days = folder, days
        usage = folder.load("usage")
        self.count: int = usage["count"] if usage else 0
        self.bytes: int = usage["bytes"] if usage else 0
        self.overflowed_at: int | None = usage["overflowedAt"] if usage else None
        self.directories: set[str] = set()
        self.allowance = mib << 20
        room = spare_bytes(folder)
        if self.bytes + room < self.allowance:
            # Conflict copies count against the reserve. Else a large one would displace the files that were kept with it.
            room = min(room + sum(status.st_size + BLOCK for _, status in files_in(folder.conflicts)),
                       spare_bytes(folder, LAST_RESERVE))
        self.limit = min(self.allowance, self.bytes + room)

    def save(self) -> None:
        self.folder.save("usage", {"count": self.count, "bytes": self.bytes, "overflowedAt": self.overflowed_at})

    def note_overflow(self) -> None:
        self.overflowed_at = int(time.time() * 1000)

    def add(self, batch: str, path: str, size: int) -> bool:
        """False: there is no room."""
        space = space_for(f"{batch}/{path}", size, self.directories)
        if self.bytes + space > self.limit:
            return False
        copy_out(self.folder.directory, f"{self.folder.kept}/{batch}", path, f"{self.folder.local}/partial")
        self.directories.update(parents_of(f"{batch}/{path}"))
        self.count, self.bytes = self.count + 1, self.bytes + space
        return True

    def add_anyway(self, batch: str, path: str, size: int) -> None:
        """For what may be the only good version. If it does not fit, it becomes a conflict copy."""
        if self.add(batch, path, size):
            return
        folder = self.folder
        require_room(folder, [(size, path)])
        copy_out(folder.directory, f"{folder.conflicts}/{batch}", path, f"{folder.conflicts}/.unison.partial")

    def keep(self, paths: list[str], required: set[str], is_approved: bool) -> None:
        """If not all files fit, the small ones are kept, and those at the `required` paths."""
        found = {f"{status.st_ino} {status.st_ctime_ns} {path}": (status.st_size, path, top in required)
                 for top in paths for path, status in files_in(self.folder.directory, top)}
        # The question has promised to keep a loss of this size.
        if is_approved and sum(size for size, _, _ in found.values()) <= self.allowance:
            found = {version: (size, path, True) for version, (size, path, _) in found.items()}
        # A round that fails is repeated with the same files, and must not displace what it has kept.
        done = found.keys() & set[str](self.folder.load("last-kept") or [])
        files = sorted((*found[version], version) for version in found.keys() - done)
        batch = new_batch()
        if not any(found[version][2] for version in done):
            self.make_room([(f"{batch}/{path}", size) for size, path, _, _ in files], 1 if is_approved else DISPLACED_SHARE)
        require_room(self.folder, [(size, path) for size, path, is_required, _ in files if is_required])
        try:
            for size, path, is_required, version in files:
                with suppress(FileNotFoundError):
                    if is_required:
                        self.add_anyway(batch, path, size)
                    elif not self.add(batch, path, size):
                        self.note_overflow()
                        continue
                    done.add(version)
        finally:
            self.folder.save("last-kept", list(done))

    def make_room(self, files: list[tuple[str, int]], share: float) -> None:
        needed, counted = 0, set[str]()
        for path, size in files:
            space = space_for(path, size, counted)
            if needed + space > self.limit * share:
                break
            needed += space
            counted.update(parents_of(path))
        if self.bytes + needed > self.limit:
            with hold_batches(self.folder, fcntl.LOCK_EX | fcntl.LOCK_NB) as is_held:
                if is_held:
                    self.shrink(self.limit * REFILL_SHARE - needed)

    def measure(self) -> dict[str, int]:
        """The space of each file, oldest first. A directory counts for its last file."""
        spaces: dict[str, int] = {}
        counted: set[str] = set()
        for path, size in reversed([(path, status.st_size) for path, status in files_in(self.folder.kept)]):
            spaces[path] = space_for(path, size, counted)
            counted.update(parents_of(path))
        self.count, self.bytes = len(spaces), sum(spaces.values())
        return dict(reversed(spaces.items()))

    def shrink(self, wanted: float) -> None:
        """Versions between a file's first and last go first, so that a busy file does not displace all others."""
        spaces = self.measure()
        ends = {path for order in (spaces, reversed(spaces))
                for path in {each.partition("/")[2]: each for each in order}.values()}
        for path in sorted(spaces, key=ends.__contains__):
            if self.bytes <= wanted:
                break
            remove_with_parents(self.folder.kept, path)
            self.count, self.bytes = self.count - 1, self.bytes - spaces[path]
            self.note_overflow()

    def tidy(self) -> None:
        # Unison's own backups, from rounds with an agent before protocol 14.
        for backups in (f"{self.folder.records}/replaced", f"{self.folder.records}-replaced"):
            batch = f"{self.folder.kept}/{new_batch()}"
            for name in [] if os.path.islink(backups) else names_in(backups):
                os.makedirs(batch, 0o700, exist_ok=True)
                os.rename(f"{backups}/{name}", f"{batch}/{name}")
        with hold_batches(self.folder, fcntl.LOCK_EX | fcntl.LOCK_NB) as is_held:
            if is_held:
                self.expire()

    def expire(self) -> None:
        oldest = time.time() - self.days * 86400
        for batch in names_in(self.folder.kept):
            if (time_of(batch) or oldest) < oldest:
                remove_with_parents(self.folder.kept, batch)
        if (self.overflowed_at or 0) < oldest * 1000:
            self.overflowed_at = None
        self.shrink(self.limit)


@contextmanager
def locked_store(folder: Folder, days: int, mib: int) -> Generator[Store, None, None]:
    with open(f"{folder.local}/lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        store = Store(folder, days, mib)
        try:
            yield store
        finally:
            store.save()
