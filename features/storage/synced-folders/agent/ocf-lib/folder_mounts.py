"""Ties this node's copy of a folder to its file systems: the one at its top, and those mounted below it (L8)."""
from __future__ import annotations

import os
import re
import subprocess
import zlib
from contextlib import suppress

from folder_config import Folder
from understudy.commands import ENVIRONMENT, Failure

RECORD = "file-systems"
WITH_UUID = {"ext2", "ext3", "ext4", "xfs", "btrfs"}
# They have no UUID, but their source names the data.
NAMED_BY_SOURCE = {"nfs", "nfs4", "cifs", "smb3", "zfs", "virtiofs", "9p"}


def read_table(path: str) -> list[list[str]]:
    """fstab and mountinfo write spaces in octal."""
    with open(path, "rb") as file:
        return [[os.fsdecode(re.sub(rb"\\([0-3][0-7]{2})", lambda code: bytes([int(code[1], 8)]), field))
                 for field in line.split()] for line in file if not line.lstrip().startswith(b"#")]


def mount_of(path: str) -> list[str]:
    """The line of mountinfo that serves the path. The kernel is asked, because mounts can hide each other."""
    try:
        # O_DIRECTORY triggers an automount.
        handle = os.open(path, os.O_PATH | (os.O_DIRECTORY if os.path.isdir(path) else 0))
    except (FileNotFoundError, NotADirectoryError):
        return mount_of(os.path.dirname(path))
    try:
        ids = [line[1] for line in read_table(f"/proc/self/fdinfo/{handle}") if line[0] == "mnt_id:"]
        for line in read_table("/proc/self/mountinfo"):
            if line[0] in ids:
                return line
        raise Failure(f"{path} is being unmounted")
    finally:
        os.close(handle)


def uuid_of(device: str, kind: str) -> str:
    """Empty if the file system has none. blkid also ends with 2 if it cannot read the device."""
    probe = ["blkid", "--probe", "--usages", "filesystem", "--match-tag", "UUID", "--output", "value", device]
    done = subprocess.run(probe, capture_output=True, text=True, env=ENVIRONMENT)
    if done.returncode not in (0, 2) or (kind in WITH_UUID and not done.stdout):
        raise Failure(f"the UUID of {device} cannot be read. {done.stderr}".strip())
    return done.stdout.strip()


def identity_of(mount: list[str], path: str) -> str:
    """Survives a reboot and new device names. The path within the file system tells bind mounts and subvolumes apart."""
    kind, source = mount[mount.index("-") + 1:][:2]
    name = source if kind in NAMED_BY_SOURCE else ""
    devices = [each for each in (f"/dev/block/{mount[2]}", source) if each.startswith("/dev/") and os.path.exists(each)]
    if devices:
        name = uuid_of(devices[0], kind)
    within = os.path.normpath(os.path.join(mount[3], os.path.relpath(path, mount[4])))
    return " ".join(filter(None, [kind, name, within]))


def is_below(folder: Folder, path: str) -> bool:
    """ZFS mounts a snapshot whenever a backup reads it."""
    return (path.startswith(f"{folder.directory}/") and "/.zfs/snapshot/" not in path
            and not folder.excludes(path[len(folder.directory) + 1:]))


def mounted(folder: Folder) -> dict[str, str]:
    top = os.path.realpath(folder.directory)
    found = {folder.directory: identity_of(mount_of(top), top)}
    for point in {line[4] for line in read_table("/proc/self/mountinfo") if line[4].startswith(f"{top}/")}:
        path = folder.directory + point[len(top):]
        if is_below(folder, path) and (mount := mount_of(point))[4] == point:
            found[path] = identity_of(mount, point)
    return found


def awaited(folder: Folder) -> dict[str, str]:
    """File systems that fstab mounts at, above or below the folder, and that are missing."""
    missing: dict[str, str] = {}
    with suppress(FileNotFoundError):
        for line in read_table("/etc/fstab"):
            if len(line) < 3 or not line[1].startswith("/") or "noauto" in "".join(line[3:4]).split(","):
                continue
            point = os.path.normpath(line[1])
            is_above = f"{folder.directory}/".startswith(f"{point}/")
            if (is_above or is_below(folder, point)) and mount_of(point)[4] != os.path.realpath(point):
                missing[folder.directory if is_above else point] = f"{line[0]} (/etc/fstab)"
    return missing


def changes(folder: Folder, found: dict[str, str]) -> list[dict[str, str | None]]:
    """The first call that finds everything of fstab mounted makes the record."""
    record = folder.load(RECORD)
    expected: dict[str, str] = record["mounts"] if record else {**found, **awaited(folder)}
    if not record and expected == found:
        folder.save(RECORD, {"mounts": found, "isUnproven": False})
    return [{"path": path, "expected": expected.get(path), "found": found.get(path)}
            for path in sorted({*expected, *found})
            if expected.get(path) != found.get(path) and (path == folder.directory or is_below(folder, path))]


def require_unchanged(folder: Folder) -> None:
    if changes(folder, mounted(folder)):
        raise Failure("the folder is on another file system than before")


def digest_of(found: dict[str, str]) -> str:
    return f"{zlib.crc32(ascii(sorted(found.items())).encode()):08x}"


def accept(folder: Folder, digest: str) -> bool:
    """Records the present file systems, if they are the ones that the administrator saw."""
    found = mounted(folder)
    if digest_of(found) != digest or not changes(folder, found):
        return False
    folder.save(RECORD, {"mounts": found, "isUnproven": True})
    return True


def is_unproven(folder: Folder) -> bool:
    """No round has ended since other file systems were accepted, so their files may be of any age."""
    record = folder.load(RECORD)
    return bool(record and record["isUnproven"])


def mark_proven(folder: Folder) -> None:
    folder.save(RECORD, {**folder.load(RECORD), "isUnproven": False})
