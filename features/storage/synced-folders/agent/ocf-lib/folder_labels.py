"""SELinux labels of a standby's copy. Unison copies none, so each file inherits the label of its folder."""
from __future__ import annotations

import ctypes
import os
import stat
from contextlib import suppress

from folder_tree import opened, pinned

ATTRIBUTE = "security.selinux"


def type_in(label: bytes) -> list[bytes]:
    return label.rstrip(b"\0").split(b":")[2:3]


def apply_policy(directory: str) -> None:
    """Replaces inherited labels by the policy's. Any other label is an administrator's, and stays with all below it."""
    if not os.path.exists("/sys/fs/selinux/class/file"):
        return
    library = ctypes.CDLL("libselinux.so.1")

    def label_for(path: str, mode: int) -> bytes:
        found = ctypes.c_char_p()
        library.matchpathcon(os.fsencode(path), mode, ctypes.byref(found))
        label = found.value or b""
        library.freecon(found)
        return label

    parent, name = os.path.split(os.path.realpath(directory))
    waiting: list[tuple[str, list[bytes] | None]] = []
    with suppress(OSError):
        above = type_in(os.getxattr(parent, ATTRIBUTE))
        waiting.append((name, above if above == type_in(label_for(parent, stat.S_IFDIR)) else None))
    while waiting:
        path, inherited = waiting.pop()
        # A file may vanish, or lie on a file system without labels.
        with suppress(OSError), pinned(parent, path) as file:
            mode = os.lstat(file).st_mode
            present = type_in(os.getxattr(file, ATTRIBUTE, follow_symlinks=False))
            wanted = label_for(os.path.join(parent, path), mode)
            if wanted and present != type_in(wanted):
                if present != inherited:
                    continue
                os.setxattr(file, ATTRIBUTE, wanted + b"\0", follow_symlinks=False)
            if stat.S_ISDIR(mode):
                with opened(parent, path) as folder:
                    waiting += [(f"{path}/{each}", present) for each in os.listdir(folder)]
