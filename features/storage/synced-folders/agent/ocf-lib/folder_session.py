"""Watches this node's copy and answers the requests of many rounds, with one line of JSON each.

An empty line from the client keeps the session open. An empty line to the client announces a change.
"""
from __future__ import annotations

import json
import os
import select
import sys
import time
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any

import folder_mounts
from folder_config import CIB, RECORDS, Folder
from folder_index import Index, stamp_of
from folder_requests import HANDLERS
from understudy.commands import Failure

# sshd needs hours to notice that the client has crashed.
SILENCE_SECONDS = 120
# Throttles the reading of events while a file is written all the time.
EVENT_PAUSE_SECONDS = 0.005
PATHS_MAX = 1000


def stamp_at(path: str) -> int | None:
    with suppress(FileNotFoundError, NotADirectoryError):
        return stamp_of(os.stat(path))
    return None


@lru_cache(maxsize=1)
def read_folder(folder_id: str, _cib_stamp: int | None) -> Folder:
    return Folder(folder_id)


@lru_cache(maxsize=1)
def count_sessions(_cib_stamp: int | None) -> int:
    """The most that this node can run: one for each peer of each folder."""
    count = 0
    for name in os.listdir(RECORDS):
        with suppress(OSError, ValueError):
            count += len(json.loads(Path(RECORDS, name, "peers.json").read_bytes()))
    return max(count, 1)


@lru_cache(maxsize=1)
def mounts_around(folder: Folder, _mountinfo: bytes) -> list[list[str]]:
    return [line for line in folder_mounts.read_table("/proc/self/mountinfo")
            if f"{folder.directory}/".startswith(os.path.join(line[4], "")) or folder_mounts.is_below(folder, line[4])]


class Session:
    def __init__(self, folder_id: str, allowed: set[str]) -> None:
        self.folder_id, self.allowed = folder_id, allowed
        self.index: Index | None = None
        self.basis: object = None
        self.records: object = None
        self.must_announce = False

    def changes(self, folder: Folder, request: Any) -> object:
        """The paths that changed since the last call. The empty path stands for the whole folder."""
        sessions = count_sessions(stamp_at(CIB))
        with open("/proc/self/mountinfo", "rb") as file:
            basis = (folder.directory, folder.patterns, request["excludes"], sessions, stamp_at(folder.directory),
                     mounts_around(folder, file.read()))
        records = (stamp_at(f"{folder.local}/{folder_mounts.RECORD}.json"),
                   {name for name in os.listdir(folder.records) if name.startswith("ar")})
        paths = set[str]() if records == self.records else {""}
        if self.index:
            self.index.read_events()
        if not self.index or self.index.has_lost_events or basis != self.basis:
            if self.index:
                self.index.inotify.close()
            self.index, paths = Index(Folder(self.folder_id, request["excludes"]), sessions), {""}
        self.basis, self.records, self.must_announce = basis, records, request["announces"]
        paths |= self.index.take_notified()
        begun = time.process_time()
        if request["scans"]:
            paths |= self.index.scan()
        if request["wasEqual"] and request["scans"] and not paths:
            Path(f"{folder.local}/equal").touch()
        return {"paths": [os.fsencode(path).decode("latin-1") for path in paths] if len(paths) <= PATHS_MAX else [""],
                "files": self.index.files, "isWatched": self.index.inotify.is_open, "scanSeconds": time.process_time() - begun}

    def answer(self, name: str, request: Any) -> object:
        # Deleting the resource ends the session.
        folder = read_folder(self.folder_id, stamp_at(CIB))
        if name == "changes":
            return {"result": self.changes(folder, request)}
        if name not in self.allowed & HANDLERS.keys():
            raise Failure("the request is unknown")
        try:
            return {"result": HANDLERS[name](folder, request)}
        except (OSError, Failure) as error:
            return {"error": f"Error: {error}"}

    def await_input(self) -> bool:
        deadline = time.monotonic() + SILENCE_SECONDS
        while (left := deadline - time.monotonic()) > 0:
            index = self.index if self.must_announce and self.index and self.index.inotify.is_open else None
            if 0 in select.select([0, index.inotify.handle] if index else [0], [], [], left)[0]:
                return True
            if index and index.read_events():
                self.must_announce = False
                print(flush=True)
            else:
                time.sleep(EVENT_PAUSE_SECONDS)
        return False

    def serve(self) -> None:
        os.umask(0o077)
        rest = b""
        stamps = {path: stamp_at(path) for path in (__file__, f"{RECORDS}/{self.folder_id}/peers.json")}
        while self.await_input() and (received := os.read(sys.stdin.fileno(), 1 << 16)):
            if any(stamp_at(path) != stamp for path, stamp in stamps.items()):
                raise Failure("the agent or the folder's nodes have changed")
            *lines, rest = (rest + received).split(b"\n")
            for request in map(json.loads, filter(None, lines)):
                print(json.dumps(self.answer(request["name"], request)), flush=True)
