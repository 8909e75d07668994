"""Lists, removes and restores old versions: kept files and conflict copies. A key is KIND/TIME/PATH or KIND/TIME."""
from __future__ import annotations

import grp
import os
import pwd
import shutil
import stat
import sys
import tarfile
from contextlib import suppress
from urllib.parse import quote, unquote_to_bytes

from folder_config import Folder
from folder_kept import Store, names_in, new_batch, time_of
from folder_tree import FILE_MODE, files_in, make_directory, parents_of, parts_of, pinned, remove_with_parents
from understudy.commands import Failure, run

BATCHES_LISTED, FILES_LISTED = 20, 20


def stores_of(folder: Folder) -> dict[str, str]:
    return {"kept": folder.kept, "conflicts": folder.conflicts}


def locate(folder: Folder, key: str) -> tuple[str, str]:
    kind, *parts = parts_of(os.fsdecode(unquote_to_bytes(key))) or [""]
    if kind not in stores_of(folder) or not parts:
        raise Failure("the path leaves the folder")
    return stores_of(folder)[kind], "/".join(parts)


def list_batches(folder: Folder, kind: str, search: str, before: str | None) -> object:
    """Newest first. A batch holds the files of one round."""
    top = stores_of(folder)[kind]
    batches: list[object] = []
    for batch in reversed(names_in(top)):
        key, at = quote(os.fsencode(f"{kind}/{batch}")), time_of(batch)
        if at is None or (before and key >= before):
            continue
        count = matches = 0
        files: list[object] = []
        for path, status in files_in(top, batch):
            count += 1
            shown = os.fsencode(path.partition("/")[2]).decode(errors="replace")
            if search.casefold() in shown.casefold():
                matches += 1
                if matches <= FILES_LISTED:
                    files.append({"key": quote(os.fsencode(f"{kind}/{path}")), "path": shown, "bytes": status.st_size,
                                  "changedAt": int(status.st_mtime * 1000)})
        if files and len(batches) == BATCHES_LISTED:
            return {"batches": batches, "hasOlder": True}
        if files:
            batches.append({"key": key, "at": int(at * 1000), "count": count, "matches": matches, "files": files})
    return {"batches": batches, "hasOlder": False}


def discard(folder: Folder, keys: list[str], with_older: bool) -> None:
    located = [locate(folder, key) for key in keys]
    for top in {top for top, _ in located}:
        paths = [path for store, path in located if store == top]
        oldest = min(path.partition("/")[0] for path in paths)
        for path in paths + [batch for batch in names_in(top) if with_older and batch < oldest]:
            remove_with_parents(top, path)
        # The agent counts again when this time changes.
        with suppress(FileNotFoundError):
            os.utime(top)


def send(folder: Folder, keys: list[str]) -> None:
    """Writes a tar archive. Of several versions of a file, it has the newest."""
    chosen: dict[str, tuple[str, int]] = {}
    for top, start in sorted(locate(folder, key) for key in keys):
        found = [(each.partition("/"), status.st_size) for each, status in files_in(top, start) if "/" in each]
        if not found:
            raise Failure("a selected file is no longer kept")
        chosen.update({path: (f"{top}/{batch}", size) for (batch, _, path), size in found})
    totals = {"files": str(len(chosen)), "bytes": str(sum(size for _, size in chosen.values()))}
    sent: set[str] = set()
    with tarfile.open(fileobj=sys.stdout.buffer, mode="w|", pax_headers=totals) as archive:
        for path, (batch, _) in chosen.items():
            for name in [*(each for each in parents_of(path) if each not in sent), path]:
                sent.add(name)
                with pinned(batch, name) as source:
                    # Otherwise the second name of a file would become a hard link.
                    archive.dereference = not os.path.islink(source)
                    archive.add(source, name, recursive=False)


def receive(store: Store) -> None:
    """Puts the files of `send` into the folder, and prints the bytes done and their total."""
    folder, batch = store.folder, new_batch()
    files = done = 0
    with tarfile.open(fileobj=sys.stdin.buffer, mode="r|") as archive:
        for member in archive:
            try:
                if member.isdir():
                    make_directory(folder.directory, member.name, owner_of(folder, member), member.mode)
                    continue
                put(store, batch, archive, member)
            except (NotADirectoryError, IsADirectoryError):
                raise Failure("a link, a file or a folder of another kind is in the way of a selected file") from None
            files, done = files + 1, done + member.size
            print(done, archive.pax_headers["bytes"], flush=True)
        if str(files) != archive.pax_headers["files"]:
            raise Failure("the transfer ended early")
    run("sync", "--file-system", folder.directory, folder.local, timeout=None)


def owner_of(folder: Folder, member: tarfile.TarInfo) -> tuple[int, int]:
    user, group = member.uid, member.gid
    if folder.has_named_owners:
        with suppress(KeyError):
            user = pwd.getpwnam(member.uname).pw_uid
        with suppress(KeyError):
            group = grp.getgrnam(member.gname).gr_gid
    return user, group


def put(store: Store, batch: str, archive: tarfile.TarFile, member: tarfile.TarInfo) -> None:
    with pinned(store.folder.directory, member.name) as target:
        # Rounds ignore this name.
        temporary = f"{os.path.dirname(target)}/.unison.restore.unison.tmp"
        with suppress(FileNotFoundError):
            os.unlink(temporary)
        try:
            if member.issym():
                os.symlink(member.linkname, temporary)
            elif member.isreg() and (reader := archive.extractfile(member)):
                with open(temporary, "xb") as writer:
                    shutil.copyfileobj(reader, writer)
                    writer.flush()
                    os.fchown(writer.fileno(), *owner_of(store.folder, member))
                    os.fchmod(writer.fileno(), member.mode & FILE_MODE)
                    os.utime(writer.fileno(), (member.mtime, member.mtime))
            else:
                raise Failure("only files and links can be restored")
            if os.path.lexists(target):
                present = os.lstat(target)
                if stat.S_ISDIR(present.st_mode):
                    raise IsADirectoryError
                store.add_anyway(batch, member.name, present.st_size)
            os.rename(temporary, target)
        finally:
            with suppress(FileNotFoundError):
                os.unlink(temporary)
