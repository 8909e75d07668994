"""Access to trees that other users can change while root works in them. No link below the top is ever followed."""
from __future__ import annotations

import os
import shutil
import stat
from collections.abc import Callable, Generator, Iterator
from contextlib import contextmanager, suppress

from understudy.commands import Failure

DIRECTORY = os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW
# Unison does not copy the set-ID bits of files either.
FILE_MODE = 0o1777


def parts_of(path: str) -> list[str]:
    parts = path.split("/") if path else []
    if "\0" in path or {"", ".", ".."}.intersection(parts):
        raise Failure("the path leaves the folder")
    return parts


@contextmanager
def opened(top: str, directory: str) -> Generator[str, None, None]:
    """Yields a path that stays with this directory, whatever is renamed. A link raises NotADirectoryError."""
    handle = os.open(top, os.O_RDONLY | os.O_DIRECTORY)
    try:
        for name in parts_of(directory):
            parent, handle = handle, os.open(name, DIRECTORY, dir_fd=handle)
            os.close(parent)
        yield f"/proc/{os.getpid()}/fd/{handle}"
    finally:
        os.close(handle)


@contextmanager
def pinned(top: str, path: str) -> Generator[str, None, None]:
    """Yields a path in which only the last name can be a link."""
    *parents, name = parts_of(path) or ["."]
    with opened(top, "/".join(parents)) as parent:
        yield f"{parent}/{name}"


def files_in(top: str, path: str = "",
             excludes: Callable[[str], bool] = lambda _: False) -> Iterator[tuple[str, os.stat_result]]:
    """Files and links at and below the path. Vanished ones are left out; any other read error is raised."""
    waiting: list[tuple[str, os.stat_result]] = []
    with suppress(FileNotFoundError, NotADirectoryError), pinned(top, path) as first:
        waiting.append((path, os.lstat(first)))
    while waiting:
        path, status = waiting.pop()
        if excludes(path):
            continue
        if stat.S_ISREG(status.st_mode) or stat.S_ISLNK(status.st_mode):
            yield path, status
        elif stat.S_ISDIR(status.st_mode):
            with suppress(FileNotFoundError, NotADirectoryError), opened(top, path) as directory:
                for name in sorted(os.listdir(directory), reverse=True):
                    with suppress(FileNotFoundError):
                        waiting.append((os.path.join(path, name), os.lstat(f"{directory}/{name}")))


def count_files(top: str, excludes: Callable[[str], bool], enough: int | None) -> int:
    """The number of `files_in`. It stops at `enough`, also within a large directory."""
    count, waiting = 0, [""]
    while waiting:
        parent = waiting.pop()
        if excludes(parent):
            continue
        with suppress(FileNotFoundError, NotADirectoryError), opened(top, parent) as directory, os.scandir(directory) as entries:
            for entry in entries:
                path = os.path.join(parent, entry.name)
                if entry.is_dir(follow_symlinks=False):
                    waiting.append(path)
                elif (entry.is_symlink() or entry.is_file()) and not excludes(path):
                    count += 1
                    if count == enough:
                        return count
    return count


def parents_of(path: str) -> list[str]:
    parts = parts_of(path)
    return ["/".join(parts[:end]) for end in range(1, len(parts))]


def make_directory(top: str, path: str, owner: tuple[int, int], mode: int) -> None:
    """An existing directory keeps its owner and rights."""
    with suppress(FileExistsError), pinned(top, path) as target:
        os.mkdir(target, 0o700)
        with opened(top, path) as made:
            os.chown(made, *owner)
            os.chmod(made, stat.S_IMODE(mode))


def mirror_parents(source: str, target: str, path: str) -> None:
    """`target` is private to root. The directories in it remember owners and rights for a restore."""
    os.makedirs(target, 0o700, exist_ok=True)
    for parent in parents_of(path):
        with opened(source, parent) as directory:
            status = os.stat(directory)
        make_directory(target, parent, (status.st_uid, status.st_gid), status.st_mode)


def copy_out(source: str, target: str, path: str, temporary: str) -> None:
    """Copies a file or link to the same path in a private tree. A partial copy never gets its name."""
    mirror_parents(source, target, path)
    remove(temporary)
    with pinned(source, path) as original, pinned(target, path) as copy:
        status = os.lstat(original)
        if stat.S_ISLNK(status.st_mode):
            os.symlink(os.readlink(original), temporary)
        else:
            with open(os.open(original, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as reader:
                status = os.fstat(reader.fileno())
                if not stat.S_ISREG(status.st_mode):
                    raise Failure(f"{path} is not a file")
                with open(temporary, "xb") as writer:
                    shutil.copyfileobj(reader, writer)
            os.chmod(temporary, status.st_mode & FILE_MODE)
        os.lchown(temporary, status.st_uid, status.st_gid)
        os.utime(temporary, ns=(status.st_atime_ns, status.st_mtime_ns), follow_symlinks=False)
        os.rename(temporary, copy)


def remove(path: str) -> None:
    with suppress(FileNotFoundError):
        if stat.S_ISDIR(os.lstat(path).st_mode):
            shutil.rmtree(path)
        else:
            os.unlink(path)


def remove_with_parents(top: str, path: str) -> None:
    """Also removes the directories that become empty."""
    with suppress(FileNotFoundError), pinned(top, path) as target:
        remove(target)
    with suppress(OSError):
        for parent in reversed(parents_of(path)):
            os.rmdir(f"{top}/{parent}")
