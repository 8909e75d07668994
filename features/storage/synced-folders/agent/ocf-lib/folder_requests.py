"""Requests about this node's copy of a folder. Each reads one line of JSON, and most answer in JSON."""
from __future__ import annotations

import fcntl
import json
import os
import re
import subprocess
import sys
from collections.abc import Callable
from typing import Any

import folder_mounts
from folder_config import CONFLICT_NAME, Folder
from folder_kept import hold_batches, locked_store, new_batch, require_room
from folder_labels import apply_policy
from folder_tree import count_files, files_in, mirror_parents, pinned
from understudy.commands import run


def paths_of(names: list[str]) -> list[str]:
    """Each character stands for one byte, because a name need not be UTF-8."""
    return [os.fsdecode(name.encode("latin-1")) for name in names]


def inspect(folder: Folder, _: Any) -> object:
    found = folder_mounts.mounted(folder)
    return {"changes": folder_mounts.changes(folder, found), "digest": folder_mounts.digest_of(found),
            "isUnproven": folder_mounts.is_unproven(folder)}


def measure(folder: Folder, request: Any) -> object:
    """Counts the files at the given paths. The total stops where they are less than one per cent of it."""
    folder_mounts.require_unchanged(folder)

    def sizes_at(names: list[str]) -> list[int]:
        return [status.st_size for path in paths_of(names) for _, status in files_in(folder.directory, path, folder.excludes)]

    displaced = [name for name in request["created"] if sizes_at([name])]
    deleted, replaced = sizes_at(request["deleted"]), sizes_at(request["replaced"] + displaced)
    enough = None if request["isExact"] else 100 * len(deleted + replaced) + 1
    total = count_files(folder.directory, folder.excludes, enough)
    loss = {"deleted": len(deleted), "replaced": len(replaced), "bytes": sum(deleted + replaced), "total": total}
    return {"loss": loss, "displaced": displaced}


def keep(folder: Folder, request: Any) -> None:
    with locked_store(folder, **request["limits"]) as store:
        store.keep(paths_of(request["paths"]), set(paths_of(request["required"])), request["isApproved"])


def tidy(folder: Folder, request: Any) -> None:
    with locked_store(folder, **request["limits"]) as store:
        store.tidy()


def settle(folder: Folder, _: Any) -> None:
    """Moves conflict copies out of the folder, where a service would publish them or read them as configuration."""
    folder_mounts.require_unchanged(folder)
    search = ["find", folder.directory, "-mindepth", "1", "-name", CONFLICT_NAME, "-prune", "-printf", r"%P\0"]
    found = os.fsdecode(subprocess.run(search, check=True, stdout=subprocess.PIPE).stdout)
    batch = f"{folder.conflicts}/{new_batch()}"
    for path in filter(None, found.split("\0")):
        with pinned(folder.directory, path) as copy:
            # Where the losing side had deleted the file, Unison's copy only repeats the winning version.
            if re.search(r"_was_deleted\)[^/]*\Z", path):
                run("rm", "--recursive", "--force", "--one-file-system", copy, timeout=None)
                continue
            if os.lstat(copy).st_dev != os.stat(folder.local).st_dev:
                require_room(folder, [(status.st_size, each) for each, status in files_in(folder.directory, path)])
            mirror_parents(folder.directory, batch, path)
            name = re.sub(r" \(conflict[^/()]*\)([^/]*)\Z", r"\1", path)
            with pinned(batch, path if os.path.basename(name) in ("", ".", "..") else name) as target:
                run("mv", "--backup=numbered", "--no-target-directory", copy, target, timeout=None)
    apply_policy(folder.directory)
    stores = filter(os.path.isdir, [folder.conflicts, folder.kept])
    run("sync", "--file-system", folder.directory, *stores, timeout=None)


def answer_about_versions(folder: Folder, name: str, request: Any) -> object:
    import folder_versions  # Slow to load, and no round needs it.

    if name == "list":
        return folder_versions.list_batches(folder, request["kind"], request["search"], request["before"])
    if name == "send":
        with hold_batches(folder, fcntl.LOCK_SH):
            return folder_versions.send(folder, request["keys"])
    with locked_store(folder, **request["limits"]) as store:
        if name == "receive":
            folder_mounts.require_unchanged(folder)
            folder_versions.receive(store)
        elif name == "discard":
            folder_versions.discard(folder, request["keys"], request["withOlder"])
            store.measure()
    return None


HANDLERS: dict[str, Callable[[Folder, Any], object]] = {
    "inspect": inspect,
    "accept": lambda folder, request: folder_mounts.accept(folder, request["digest"]),
    "prove": lambda folder, _: folder_mounts.mark_proven(folder),
    "measure": measure,
    "keep": keep,
    "tidy": tidy,
    "settle": settle,
}


def answer(folder: Folder, name: str) -> None:
    os.umask(0o077)
    # The input of `settle` is meant for older agents.
    request = None if name == "settle" else json.loads(sys.stdin.buffer.readline())
    result = HANDLERS[name](folder, request) if name in HANDLERS else answer_about_versions(folder, name, request)
    if result is not None:
        print(json.dumps(result))
