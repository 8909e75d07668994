"""Commands and files of this node."""
import json
import os
import pwd
import subprocess
import time
from pathlib import Path
from typing import Any, Callable

Json = dict[str, Any]
ACCOUNT = "understudy_replication"
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8"}


class Failure(Exception):
    """A command or a step failed. The message is for the administrator."""


def run(*argv: object, text: str | None = None, user: str | None = None, timeout: float | None = 20,
        env: dict[str, str] | None = None, **streams: Any) -> str:
    as_user = ["setpriv", "--reuid", user, "--regid", user, "--init-groups"] if user else []
    try:
        done = subprocess.run([*as_user, *map(str, argv)], input=text, timeout=timeout, errors="replace",
                              env={**ENVIRONMENT, **({} if user else {"HOME": "/root"}), **(env or {})},
                              **{"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **streams})
    except subprocess.TimeoutExpired:
        raise Failure(f"{argv[0]} did not answer within {timeout} s") from None
    if done.returncode != 0:
        raise Failure(" ".join(done.stderr.split())[-500:] or f"{argv[0]} ended with {done.returncode}")
    return (done.stdout or "").strip()


def succeeds(work: Callable[[], object]) -> bool:
    try:
        work()
        return True
    except Failure:
        return False


def wait_until(condition: Callable[[], object], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def write(path: Path, text: str, owner: str = "root") -> None:
    """Replaces a private file so that a power cut leaves the old or the new text."""
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_name(f".{path.name}.new")
    with open(os.open(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW, 0o600), "w") as file:
        account = pwd.getpwnam(owner)
        os.fchown(file.fileno(), account.pw_uid, account.pw_gid)
        file.write(text)
        file.flush()
        os.fsync(file.fileno())
    new.replace(path)
    folder = os.open(path.parent, os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


def live_pid(pid_file: Path, program: str) -> int | None:
    """After a power cut, the number in the file can belong to another program."""
    try:
        pid = int(pid_file.read_text().split()[0])
        return pid if program in Path(f"/proc/{pid}/cmdline").read_text(errors="replace") else None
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

    def delete(self) -> None:
        self.clear()
        self.path.unlink(missing_ok=True)
