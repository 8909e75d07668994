"""Finds the changed paths of a folder. Notifications name most of them at once; a scan finds the rest."""
from __future__ import annotations

import os
import stat
from collections.abc import Generator
from contextlib import contextmanager, suppress

from folder_config import Folder
from folder_inotify import CREATE, MODIFY, OVERFLOW, UNMOUNT, Inotify
from folder_tree import opened


def stamp_of(status: os.stat_result) -> int:
    """A directory's times change with its entries, which have their own stamps."""
    if stat.S_ISDIR(status.st_mode):
        return hash((status.st_dev, status.st_ino, status.st_mode, status.st_uid, status.st_gid))
    return hash((status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns))


class Directory:
    def __init__(self, path: str) -> None:
        self.path = path
        self.watch = -1
        self.stamps: dict[str, int] = {}


class Index:
    """Keeps nothing open between two calls, so the folder can be unmounted."""

    def __init__(self, folder: Folder, sessions: int = 1) -> None:
        self.folder = folder
        self.inotify = Inotify(sessions)
        self.has_lost_events = False
        self.files = 0
        self.directories: dict[str, Directory] = {}
        self.watched: dict[int, Directory] = {}
        self.notified: dict[Directory, set[str]] = {}
        self.add_tree("")

    def read_events(self) -> bool:
        """Whether a change is complete. A file that was only created or written is still open."""
        is_complete = False
        for watch, mask, name in self.inotify.read():
            self.has_lost_events |= bool(mask & (OVERFLOW | UNMOUNT))
            directory = self.watched.get(watch)
            if directory and name and not self.folder.ignores(os.path.join(directory.path, name)):
                self.notified.setdefault(directory, set()).add(name)
                is_complete |= mask not in (CREATE, MODIFY)
        return is_complete or self.has_lost_events

    def take_notified(self) -> set[str]:
        notified, self.notified = self.notified, {}
        return {path for directory, names in notified.items() for path in self.refresh(directory, names)}

    def scan(self) -> set[str]:
        return {path for directory in list(self.directories.values()) for path in self.refresh(directory, self.differing(directory))}

    @contextmanager
    def handle_of(self, directory: Directory) -> Generator[int, None, None]:
        with opened(self.folder.directory, directory.path) as path:
            yield int(os.path.basename(path))

    def differing(self, directory: Directory) -> set[str]:
        found: dict[str, int] = {}
        with suppress(FileNotFoundError, NotADirectoryError), self.handle_of(directory) as handle:
            for name in os.listdir(handle):
                if name in directory.stamps or not self.folder.ignores(os.path.join(directory.path, name)):
                    try:
                        found[name] = stamp_of(os.lstat(name, dir_fd=handle))
                    except FileNotFoundError:
                        continue
        return set() if found == directory.stamps else {name for name, _ in found.items() ^ directory.stamps.items()}

    def refresh(self, directory: Directory, names: set[str]) -> list[str]:
        """Reads the entries again with all below them, and returns their paths."""
        if not names or self.directories.get(directory.path) is not directory:
            return []
        for name in names & directory.stamps.keys():
            del directory.stamps[name]
            self.drop_tree(os.path.join(directory.path, name))
        below: list[str] = []
        with suppress(FileNotFoundError, NotADirectoryError), self.handle_of(directory) as handle:
            below = self.add_entries(directory, handle, names)
        for path in below:
            self.add_tree(path)
        return [os.path.join(directory.path, name) for name in names]

    def add_entries(self, directory: Directory, handle: int, names: set[str]) -> list[str]:
        """Returns the paths of the directories among them."""
        below: list[str] = []
        for name in names:
            path = os.path.join(directory.path, name)
            if self.folder.ignores(path):
                continue
            with suppress(FileNotFoundError):
                status = os.lstat(name, dir_fd=handle)
                directory.stamps[name] = stamp_of(status)
                if stat.S_ISDIR(status.st_mode):
                    below.append(path)
                else:
                    self.files += 1
        return below

    def add_tree(self, top: str) -> None:
        waiting = [top]
        while waiting:
            directory = Directory(waiting.pop())
            self.directories[directory.path] = directory
            with suppress(FileNotFoundError, NotADirectoryError), self.handle_of(directory) as handle:
                # Before the listing, so that no new entry is missed.
                directory.watch = self.inotify.add(f"/proc/self/fd/{handle}")
                self.watched[directory.watch] = directory
                waiting += self.add_entries(directory, handle, set(os.listdir(handle)))

    def drop_tree(self, top: str) -> None:
        waiting = [top]
        while waiting:
            directory = self.directories.pop(waiting.pop(), None)
            if not directory:
                self.files -= 1
                continue
            # A renamed directory keeps its watch, and may already be listed under its new name.
            if self.watched.get(directory.watch) is directory:
                del self.watched[directory.watch]
                self.inotify.remove(directory.watch)
            waiting += [os.path.join(directory.path, name) for name in directory.stamps]
