"""Changes a folder at random, and checks that its index names every difference. Arguments: seed, `notified` or `scanned`."""
from __future__ import annotations

import os
import random
import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace
from typing import cast

from folder_config import Folder
from folder_index import Index, stamp_of

NAMES = ["a", "b\n", "caf\udce9"]


def stamps_in(top: str) -> dict[str, int]:
    return {str(path.relative_to(top)): stamp_of(path.lstat())
            for parent, directories, files in os.walk(top) for path in (Path(parent, name) for name in directories + files)}


def change(top: str) -> None:
    one, other = (Path(top, random.choice(["in", "in", "out"]), *random.choices(NAMES, k=random.randint(1, 3))) for _ in range(2))
    with suppress(OSError):
        random.choice([
            lambda: one.mkdir(parents=True), lambda: one.write_text("x" * random.randrange(999)), lambda: one.rename(other),
            lambda: one.rename(other), one.unlink, lambda: shutil.rmtree(one), lambda: one.chmod(random.randrange(0o700, 0o777)),
            lambda: one.symlink_to("missing/target"),
        ])()


def ignores(_: str) -> bool:
    return False


random.seed(sys.argv[1])
with tempfile.TemporaryDirectory() as top:
    folder = f"{top}/in"
    os.mkdir(folder)
    index = Index(cast(Folder, SimpleNamespace(directory=folder, ignores=ignores)))
    differences = 0
    for _ in range(500):
        before = stamps_in(folder)
        for _ in range(random.randrange(12)):
            change(top)
        index.read_events()
        named = index.take_notified() if sys.argv[2] == "notified" else index.scan()
        for path, _ in before.items() ^ stamps_in(folder).items():
            differences += 1
            assert any(f"{path}/".startswith(f"{each}/") for each in named), path
        assert not index.scan()
        assert index.files == sum(len(files) for _, _, files in os.walk(folder))
        assert len(index.inotify.watches) == len(list(os.walk(folder)))
    print(differences)
