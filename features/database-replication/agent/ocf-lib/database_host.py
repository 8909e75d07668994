"""Processes, files and deadlines of this node."""
from __future__ import annotations

import json
import os
import pwd
import shutil
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Callable, Generator, Iterable

from understudy import ocf
from understudy.commands import ENVIRONMENT, Failure, run

Json = dict[str, Any]
ACCOUNT = "understudy_replication"
AGENT_ACCOUNT = "understudy_agent"
RUNTIME = Path("/run/understudy-databases")
START_SECONDS = 3600
# For the orderly stop of a server that does not answer.
HUNG_SECONDS = 20
POLL_SECONDS = 0.2
_began = time.monotonic()


class Refusal(Exception):
    """Of a request. The console has a sentence for each fault."""

    def __init__(self, fault: str, detail: object = "") -> None:
        super().__init__(fault, detail)
        self.answer = {"fault": fault, "detail": str(detail)}


class NeedsCopy(Failure):
    """This data can never follow the primary."""


class NeedsLog(Failure):
    """The server has replayed all that it has, and accepts no connections until it gets more."""


class Overloaded(Failure):
    """The server runs, and has no connection left for the resource agent."""


def begin_action() -> None:
    global _began
    _began = time.monotonic()


def seconds_left() -> float:
    """Of the action's timeout in the CIB, less a margin for what follows. In the background, each wait gets all of it."""
    if background := os.environ.get("UNDERSTUDY_WAIT_SECONDS"):
        return float(background)
    timeout = ocf.timeout_seconds(START_SECONDS)
    return max(1, timeout - min(timeout / 10, 20) - (time.monotonic() - _began))


def is_synchronous() -> bool:
    return ocf.parameter("mode") != "asynchronous"


def stamped(name: object) -> str:
    return f"{name}-{time.strftime('%Y%m%d-%H%M%S')}"


def number_of(settings: Json, node: str) -> int:
    """Until the members change for the first time, it is the node's place in their list."""
    return settings["numbers"][node] if "numbers" in settings else list(settings["nodes"]).index(node)


def spawn(action: str, wait_seconds: float = START_SECONDS) -> int:
    """Runs another action of the resource agent in the background, beyond the deadline of this one."""
    return subprocess.Popen([sys.argv[0], action], start_new_session=True, stdin=subprocess.DEVNULL,
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                            env={**os.environ, "UNDERSTUDY_WAIT_SECONDS": str(wait_seconds)}).pid


def size_of(*folders: Path, without: Iterable[str] = ()) -> int:
    """Files may vanish meanwhile."""
    listed = run("du", "-sbL", *(f"--exclude={pattern}" for pattern in without), *folders, timeout=None, may_fail=True)
    return sum(int(line.split()[0]) for line in listed.splitlines())


def is_blank(folder: Path) -> bool:
    """Whether it is missing or empty. Hidden files are left by logins of the database's user."""
    return not any(folder.glob("[!.]*"))


def relabel(*paths: Path) -> None:
    """A new folder has the SELinux label of its parent, in which a confined server may not work."""
    if shutil.which("restorecon", path=ENVIRONMENT["PATH"]):
        run("restorecon", "-R", *paths, timeout=None, may_fail=True)


def make_folder(folder: Path, owner: str, mode: str) -> None:
    """install follows links, so root does not run it where the owner can make one."""
    with rights_for(folder):
        is_in_own_folder = os.geteuid() == pwd.getpwnam(owner).pw_uid
        # The owner cannot take over an empty folder of root, but can replace it.
        with suppress(OSError):
            if is_in_own_folder and folder.lstat().st_uid != os.geteuid():
                folder.rmdir()
    run("install", "-d", f"-m{mode}", f"-o{owner}", f"-g{owner}", folder, user=owner if is_in_own_folder else None)
    relabel(folder)


def make_certificate(file: Path, owner: str, address: str = "") -> None:
    """A key and its self-signed certificate in one file."""
    if not file.exists():
        write(file, run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", 36500, "-subj", "/CN=database",
                        *(["-addext", f"subjectAltName=IP:{address}"] if address else []), "-keyout", "-") + "\n", owner)


def enabled_units(units: Iterable[str]) -> list[str]:
    return [unit for unit in units if any(Path("/etc/systemd/system").glob(f"*.wants/{unit}.service"))]


def is_port_taken(port: int, own_pid: int | None) -> bool:
    return any(f"pid={own_pid}," not in line for line in run("ss", "-Hlntp", f"sport = :{port}").splitlines())


def last_change(files: Iterable[Path]) -> int | None:
    """Milliseconds since 1970."""
    times: list[int] = []
    for file in files:
        with suppress(FileNotFoundError):
            times.append(int(file.stat().st_mtime * 1000))
    return max(times, default=None)


def succeeds(work: Callable[[], object]) -> bool:
    try:
        work()
        return True
    except Failure:
        return False


def wait_until(condition: Callable[[], object], seconds: float, is_urgent: bool = False) -> bool:
    """`is_urgent`: clients are waiting, so it polls more often at first."""
    began = time.monotonic()
    while not condition():
        if (waited := time.monotonic() - began) > seconds:
            return False
        time.sleep(min(POLL_SECONDS, 0.005 + waited / 10) if is_urgent else POLL_SECONDS)
    return True


@contextmanager
def rights_for(path: Path) -> Generator[None, None, None]:
    """The database's user can put links into its folders, so root works there with that user's rights."""
    parent = path.parent
    folders = [parent] if parent.exists() and parent.resolve() == parent else path.parents
    owner = next(filter(None, (folder.stat().st_uid for folder in folders if folder.exists())), 0)
    if not owner or os.geteuid():
        yield
        return
    group, groups = os.getegid(), os.getgroups()
    os.setgroups([])
    os.setegid(pwd.getpwuid(owner).pw_gid)
    os.seteuid(owner)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(group)
        os.setgroups(groups)


def read(path: Path) -> str:
    with rights_for(path):
        return path.read_text(errors="surrogateescape")


def write(path: Path, text: str, owner: str = "root", like: os.stat_result | None = None) -> None:
    """Replaces a private file so that a power cut leaves the old or the new text. `like` gives owner and mode."""
    new = path.with_name(f".{path.name}.{os.getpid()}.new")
    account = pwd.getpwnam(owner)
    with rights_for(path):
        path.parent.mkdir(parents=True, exist_ok=True)
        try:
            descriptor = os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW, 0o600)
            with open(descriptor, "w", errors="surrogateescape") as file:
                if not os.geteuid():
                    os.fchown(descriptor, *((like.st_uid, like.st_gid) if like else (account.pw_uid, account.pw_gid)))
                if like:
                    os.fchmod(descriptor, like.st_mode & 0o777)
                file.write(text)
                file.flush()
                os.fsync(descriptor)
            new.replace(path)
        finally:
            new.unlink(missing_ok=True)
    folder = os.open(path.parent, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def rewrite(path: Path, text: str) -> None:
    """Changes a file of the administrator, and keeps its old text beside it."""
    with rights_for(path):
        path = path.resolve()
        if not (kept := Path(stamped(f"{path}.original"))).exists():
            write(kept, read(path), like=path.stat())
        write(path, text, like=path.stat())


def is_running(pid: int, program: str) -> bool:
    try:
        return program in Path(f"/proc/{pid}/cmdline").read_text(errors="replace")
    except OSError:
        return False


def live_pid(pid_file: Path, program: str) -> int | None:
    """After a power cut, the number in the file can belong to another program."""
    try:
        pid = int(pid_file.read_text().split()[0])
        return pid if is_running(pid, program) else None
    except (OSError, ValueError, IndexError):
        return None


class Record(dict[str, Any]):
    """A JSON file."""

    def __init__(self, path: Path) -> None:
        super().__init__(json.loads(path.read_text()) if path.exists() else {})
        self.path = path

    def save(self, **changes: object) -> None:
        self.update(changes)
        write(self.path, json.dumps(self))

    def note(self, **changes: object) -> None:
        """Saves only what is new. A full disk must not fail a monitor."""
        if any(key not in self or self[key] != value for key, value in changes.items()):
            with suppress(OSError):
                self.save(**changes)

    def delete(self) -> None:
        self.clear()
        self.path.unlink(missing_ok=True)
