"""Keeps two required files on a disk with 5 MiB above the reserve, tidies, and prints what is left."""
import shutil
import tempfile
from pathlib import Path
from types import SimpleNamespace

from folder_config import Folder
from folder_kept import RESERVE_MAX, locked_store

with tempfile.TemporaryDirectory() as directory, tempfile.TemporaryDirectory() as local:
    def stored() -> list[Path]:
        return [file for part in ("kept", "conflicts") for file in Path(local, part).glob("*/*")]

    shutil.disk_usage = lambda _: SimpleNamespace(
        total=100 << 30, free=RESERVE_MAX + (5 << 20) - sum(file.stat().st_size for file in stored()))
    folder = Folder.__new__(Folder)
    folder.directory, folder.local = directory, local
    folder.records, folder.kept, folder.conflicts = (f"{local}/{part}" for part in ("records", "kept", "conflicts"))
    Path(directory, "small").write_bytes(bytes(1 << 20))
    Path(directory, "large").write_bytes(bytes(8 << 20))
    with locked_store(folder, 7, 1024) as store:
        store.keep(["small", "large"], {"small", "large"}, False)
    with locked_store(folder, 7, 1024) as store:
        store.tidy()
    print(*(f"{file.parts[-3]}/{file.name}" for file in stored()))
