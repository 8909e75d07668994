"""A node's own configuration files, where they lie in the data folder.

A copy and a rewind replace them with the primary's. Meanwhile they wait in `FOLDER.own-settings`, and changes go there.
That folder appears and goes by renaming, so every step can be repeated after a power cut.
"""
from __future__ import annotations

import fcntl
import os
import re
import shutil
from contextlib import contextmanager
from pathlib import Path
from typing import Generator

from database_host import RUNTIME, make_folder, read, relabel, rights_for
from understudy.commands import run

SUFFIXES = ("own-settings", "own-settings-new", "own-log")
MAIN_FILES = ("postgresql.conf", "pg_hba.conf", "pg_ident.conf")
# Not all unknown files: extensions keep data here too.
BY_NAME = re.compile(r"(?!postgresql\.auto\.conf)[^.].*\.(conf(\..+)?|crt|key|pem|crl|keytab)")
NAMING = re.compile(r"""(?im)^[ \t]*(include\w*|ssl_\w+_(?:file|dir)|krb_server_keyfile)[ \t=]+(?:['"](.*?)['"]|([^\s#]+))""")
# A file of users or databases in pg_hba.conf.
LISTED = re.compile(r"[\s,]@([^\s,]+)")


def settings_in(data: Path) -> list[Path]:
    """Relative paths of configuration files, keys, and whatever the files name within the folder."""
    found = {path for path in data.iterdir() if BY_NAME.fullmatch(path.name)}
    parsed: set[Path] = set()
    waiting = [data / name for name in (*MAIN_FILES, "postgresql.auto.conf")]
    while waiting:
        if (file := waiting.pop()) in parsed or not file.is_file():
            continue
        parsed.add(file)
        text = read(file)
        named = [(key.lower().startswith("include"), quoted or plain) for key, quoted, plain in NAMING.findall(text)]
        for is_included, name in [*named, *((True, name) for name in LISTED.findall(text))]:
            path = Path(os.path.normpath((file.parent if is_included else data) / name))
            if data in path.parents and os.path.lexists(path):
                top = data / path.relative_to(data).parts[0]
                if not (top.is_dir() and re.fullmatch(r"base|global|pg_[a-z_]+", top.name)):
                    found.add(top)
                waiting += [path, *path.glob("*.conf")] if is_included else []
    return sorted(path.relative_to(data) for path in found)


def copy_files(source: Path, names: list[Path], target: Path) -> None:
    """As postgres, who can put links there. The copies take the label of their new place."""
    run("cp", "--recursive", "--no-dereference", "--preserve=mode,timestamps", f"--target-directory={target}", "--",
        *(source / name for name in names), user="postgres", timeout=None)
    copies = [each for name in names for each in (target / name, *(target / name).rglob("*")) if not each.is_symlink()]
    for copy in copies:
        # PostgreSQL accepts a key that the group can read only while root owns it.
        if (source / copy.relative_to(target)).stat().st_uid == 0:
            run("chmod", "go=", copy, user="postgres")
    run("sync", target, *copies, user="postgres", timeout=None)


def remove(path: Path) -> None:
    """The folder can belong to root, but root must not delete a path that postgres chooses."""
    doomed = path.with_name(".understudy-replaced")
    run("rm", "-rf", "--", doomed, timeout=None)
    if os.path.lexists(path):
        run("mv", "--no-target-directory", "--", path, doomed, user="postgres")
        run("rm", "-rf", "--", doomed, timeout=None)


class OwnFiles:
    def __init__(self, etc: Path, data: Path) -> None:
        self.etc = etc
        self.are_in_data = etc == data
        self.kept, self.unfinished, self.kept_log = (Path(f"{etc}.{end}") for end in SUFFIXES)

    @property
    def folder(self) -> Path:
        return self.kept if self.are_in_data and self.kept.exists() else self.etc

    @contextmanager
    def locked(self) -> Generator[None, None, None]:
        """A monitor can change the access rules while a rejoin moves the files."""
        with open(RUNTIME / "postgresql.files.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            yield

    def keep(self) -> None:
        """A folder that has lost its settings gets the primary's."""
        if not self.are_in_data or self.kept.exists() or not any((self.etc / name).exists() for name in MAIN_FILES):
            return
        with self.locked():
            shutil.rmtree(self.unfinished, ignore_errors=True)
            make_folder(self.unfinished, "postgres", "700")
            copy_files(self.etc, settings_in(self.etc), self.unfinished)
            self.unfinished.rename(self.kept)
            run("sync", self.etc.parent, timeout=None)

    def move_out(self) -> None:
        """pg_rewind fails at a file that it cannot write, and would replace the log that tells why this node failed."""
        self.keep()
        if self.folder != self.kept:
            return
        for path in self.kept.iterdir():
            remove(self.etc / path.name)
        if (self.etc / "log").is_dir() and not self.kept_log.exists():
            with rights_for(self.etc):
                (self.etc / "log").rename(self.kept_log)

    def restore(self) -> None:
        if self.folder != self.kept:
            return
        with self.locked():
            if not self.etc.exists():
                make_folder(self.etc, "postgres", "700")
            if self.kept_log.exists():
                remove(self.etc / "log")
                with rights_for(self.etc):
                    self.kept_log.rename(self.etc / "log")
            names = [Path(path.name) for path in self.kept.iterdir()]
            for name in names:
                remove(self.etc / name)
            copy_files(self.kept, names, self.etc)
            relabel(*(self.etc / name for name in names))
            self.kept.rename(self.unfinished)
            run("sync", self.etc.parent, timeout=None)
            shutil.rmtree(self.unfinished)
