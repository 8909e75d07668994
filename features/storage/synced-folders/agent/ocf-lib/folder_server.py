"""The forced command of a synchronised folder's SSH keys. Argument: the folder's id.

The folder comes from this node's CIB, never from the client. A key whose resource was deleted opens nothing.
This node's own agent names a request in a second argument.
"""
from __future__ import annotations

import ctypes
import json
import os
import select
import shutil
import sys
from contextlib import suppress
from ipaddress import ip_address

sys.path.insert(0, os.path.dirname(__file__))

import folder_mounts
from folder_config import RECORDS, Folder, make_beside
from understudy.commands import Failure

PEER_REQUESTS = {"inspect", "prove", "measure", "keep", "settle", "send"}
# The client may have crashed. Otherwise it starts another server.
AWAIT_ROUND_SECONDS = 600
# Any folder that cannot be synchronised will do: the mount is private to this process.
ROOT = "/sys"
# Libraries, and what resolves the names of owners.
READABLE = ["/lib", "/lib64", "/usr/lib", "/etc/ld.so.cache", "/etc/nsswitch.conf", "/etc/passwd", "/etc/group",
            "/run/nscd", "/run/nslcd", "/run/samba/winbindd", "/var/lib/sss/pipes/nss", "/dev/null", "/dev/urandom"]
# This node reads them as root when it is the active one. `default…` would be Unison's profile.
HIDDEN_RECORDS = ["key", "key.pub", "known_hosts", "peers.json", "default", "default.prf"]
# CAP_CHOWN, CAP_DAC_OVERRIDE, CAP_FOWNER, CAP_FSETID
CAPABILITIES = {0, 1, 3, 4}
CLONE_NEWNS, CLONE_NEWIPC, CLONE_NEWNET = 0x20000, 0x8000000, 0x40000000
MS_RDONLY, MS_REMOUNT, MS_BIND, MS_REC, MS_PRIVATE, MS_SLAVE = 0x1, 0x20, 0x1000, 0x4000, 0x40000, 0x80000
PR_CAPBSET_READ, PR_CAPBSET_DROP, PR_SET_NO_NEW_PRIVS = 23, 24, 38

libc = ctypes.CDLL(None, use_errno=True)


def attempt(function: str, *arguments: str | int | None) -> int:
    return getattr(libc, function)(*(os.fsencode(each) if isinstance(each, str) else ctypes.c_ulong(each or 0)
                                     for each in arguments))


def call(function: str, *arguments: str | int | None) -> None:
    if attempt(function, *arguments) != 0:
        raise OSError(f"{function}{arguments}: {os.strerror(ctypes.get_errno())}")


def bind(source: str, path: str, is_writable: bool = False) -> None:
    target = ROOT + path
    os.makedirs(target if os.path.isdir(source) else os.path.dirname(target), exist_ok=True)
    if not os.path.exists(target):
        os.mknod(target)
    call("mount", source, target, None, MS_BIND | (MS_REC if is_writable else 0), None)
    if not is_writable:
        call("mount", None, target, None, MS_REMOUNT | MS_BIND | MS_RDONLY, None)


def confine(records: str, directory: str | None) -> None:
    """Afterwards this process has no network, and can change only the folder and Unison's records of it."""
    call("unshare", CLONE_NEWNS | CLONE_NEWIPC | CLONE_NEWNET)
    # Private mounts would keep a cluster disk open that Pacemaker unmounts during a round.
    call("mount", None, "/", None, MS_REC | MS_SLAVE, None)
    call("mount", "tmpfs", ROOT, "tmpfs", 0, "mode=755")
    bind(shutil.which("unison") or sys.exit("Error: unison is not installed"), "/unison")
    for path in filter(os.path.exists, READABLE):
        bind(path, path)
    bind(records, records, is_writable=True)
    for name in HIDDEN_RECORDS:
        bind("/dev/null", f"{records}/{name}")
    # Apart from this node's own backups, so that a link in them leads no later backup astray.
    bind(make_beside(records, "replaced"), f"{records}/replaced", is_writable=True)
    if directory:
        os.makedirs(directory, exist_ok=True)
        bind(directory, directory, is_writable=True)
        # The round keeps the file systems that were checked.
        call("mount", None, ROOT + directory, None, MS_REC | MS_PRIVATE, None)
    call("mount", None, ROOT, None, MS_REMOUNT | MS_BIND | MS_RDONLY, None)
    os.chroot(ROOT)
    os.chdir("/")
    for capability in set(range(64)) - CAPABILITIES:
        if attempt("prctl", PR_CAPBSET_READ, capability, 0, 0, 0) == 1:
            call("prctl", PR_CAPBSET_DROP, capability, 0, 0, 0)
    call("prctl", PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)


def checked_directory(folder: Folder, is_overwritten: bool) -> str:
    folder_mounts.require_unchanged(folder)
    if folder_mounts.is_unproven(folder) and not is_overwritten:
        raise Failure("the folder must be overwritten, which needs a current agent on the active node")
    return folder.directory


def require_peer(records: str) -> None:
    """sshd checks a key only at the login, and a shared connection can outlast its node's eviction (L5)."""
    text = ""
    with suppress(FileNotFoundError), open(f"{records}/peers.json") as file:
        text = file.read()
    # The set-up authorises the keys before it stores the peers.
    if not text:
        return
    client = ip_address(os.environ["SSH_CONNECTION"].split()[0].partition("%")[0])
    if not any(ip_address(address) == client for peer in json.loads(text) for address in peer["addresses"]):
        raise Failure(f"{client} is not an address of this folder's nodes")


def main(folder_id: str, own_request: str | None = None) -> None:
    name, *options = os.environ.get("SSH_ORIGINAL_COMMAND", "").split() or [""]
    if name == "await-round" and not (select.select([0], [], [], AWAIT_ROUND_SECONDS)[0] and os.read(0, 1)):
        return
    records = f"{RECORDS}/{folder_id}"
    if not own_request:
        require_peer(records)
    if (own_request or name) == "session":
        import folder_session

        folder_session.Session(folder_id, PEER_REQUESTS).serve()
        return
    if own_request or name in PEER_REQUESTS:
        import folder_requests  # Only some rounds need it.

        folder_requests.answer(Folder(folder_id), own_request or name)
        return
    # The set-up tests the connection before the resource exists.
    confine(records, None if name == "test-connection" else checked_directory(Folder(folder_id), name == "overwrite"))
    # The client names the variant of Unison's protocol in an argument.
    os.execve("/unison", ["unison", "-server", *{"__new-rpc-mode"}.intersection(options)], {"UNISON": records, "HOME": records})


try:
    main(*sys.argv[1:3])
except (OSError, Failure) as error:
    sys.exit(f"Error: {error}")
