"""The forced command of a synchronised folder's SSH keys. Argument: the folder's id.

The folder comes from this node's CIB, never from the client. A key whose resource was deleted opens nothing.
"""
import ctypes
import os
import re
import shutil
import sys
import time
from xml.etree import ElementTree

CIB = "/var/lib/pacemaker/cib/cib.xml"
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
MS_RDONLY, MS_REMOUNT, MS_BIND, MS_REC, MS_PRIVATE = 0x1, 0x20, 0x1000, 0x4000, 0x40000
PR_CAPBSET_READ, PR_CAPBSET_DROP, PR_SET_NO_NEW_PRIVS = 23, 24, 38

libc = ctypes.CDLL(None, use_errno=True)


def directory_of(folder_id: str) -> str:
    for primitive in ElementTree.parse(CIB).iterfind("configuration/resources//primitive[@type='synced-folder']"):
        values = {pair.get("name"): pair.get("value") for pair in primitive.iterfind("instance_attributes/nvpair")}
        if values.get("folder_id") == folder_id and values.get("directory"):
            return values["directory"]
    sys.exit("Error: the cluster does not synchronise this folder")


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


def make_replaced(records: str) -> str:
    """Apart from this node's own backups, so that a link in them leads no later backup astray."""
    replaced = f"{records}-replaced"
    os.makedirs(replaced, 0o700, exist_ok=True)
    # The agent may forget the folder while a peer connects. It removes the records first.
    if not os.path.isdir(records):
        shutil.rmtree(replaced, ignore_errors=True)
        sys.exit("Error: this node no longer synchronises this folder")
    return replaced


def confine(records: str, directory: str | None) -> None:
    """Afterwards this process has no network, and can change only the folder and Unison's records of it."""
    call("unshare", CLONE_NEWNS | CLONE_NEWIPC | CLONE_NEWNET)
    call("mount", None, "/", None, MS_REC | MS_PRIVATE, None)
    call("mount", "tmpfs", ROOT, "tmpfs", 0, "mode=755")
    bind(shutil.which("unison") or sys.exit("Error: unison is not installed"), "/unison")
    for path in filter(os.path.exists, READABLE):
        bind(path, path)
    bind(records, records, is_writable=True)
    for name in HIDDEN_RECORDS:
        bind("/dev/null", f"{records}/{name}")
    bind(make_replaced(records), f"{records}/replaced", is_writable=True)
    if directory:
        os.makedirs(directory, exist_ok=True)
        bind(directory, directory, is_writable=True)
    call("mount", None, ROOT, None, MS_REMOUNT | MS_BIND | MS_RDONLY, None)
    os.chroot(ROOT)
    os.chdir("/")
    for capability in set(range(64)) - CAPABILITIES:
        if attempt("prctl", PR_CAPBSET_READ, capability, 0, 0, 0) == 1:
            call("prctl", PR_CAPBSET_DROP, capability, 0, 0, 0)
    call("prctl", PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)


def settle(directory: str, kept: str) -> None:
    """Moves conflict copies out of the folder, where a service would publish them or read them as configuration."""
    import subprocess  # Only some rounds need it.

    def run(*argv: str) -> str:
        return os.fsdecode(subprocess.run(argv, check=True, stdout=subprocess.PIPE).stdout)

    found = run("find", directory, "-mindepth", "1", "-name", "* (conflict*_on_20*)*", "-prune", "-printf", r"%P\0")
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    os.umask(0o077)
    for copy in filter(None, found.split("\0")):
        # Where the losing side had deleted the file, Unison's copy only repeats the winning version.
        if re.search(r"_was_deleted\)[^/]*\Z", copy):
            run("rm", "--recursive", "--force", "--one-file-system", f"{directory}/{copy}")
            continue
        target = re.sub(r" \(conflict[^/()]*\)([^/]*)\Z", r"\1", f"{kept}/{now}/{copy}")
        os.makedirs(os.path.dirname(target), exist_ok=True)
        run("mv", "--backup=numbered", "--no-target-directory", f"{directory}/{copy}", target)
    run("sync", "--file-system", directory, *filter(os.path.isdir, [kept]))


def main(folder_id: str, command: list[str]) -> None:
    if command == ["settle"]:
        settle(directory_of(folder_id), f"/var/lib/understudy/conflicts/{folder_id}")
        return
    records = f"/var/lib/understudy/folders/{folder_id}"
    # The set-up tests the connection before the resource exists.
    confine(records, None if command[:1] == ["test-connection"] else directory_of(folder_id))
    # The client names the variant of Unison's protocol in an argument.
    os.execve("/unison", ["unison", "-server", *{"__new-rpc-mode"}.intersection(command)], {"UNISON": records, "HOME": records})


try:
    main(sys.argv[1], os.environ.get("SSH_ORIGINAL_COMMAND", "").split())
except OSError as error:
    sys.exit(f"Error: {error}")
