"""Commands and files of this node."""
import json
import os
import pwd
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Any, Callable, Iterable

Json = dict[str, Any]
ACCOUNT = "understudy_replication"
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8"}


class Failure(Exception):
    """A command or a step failed. The message is for the administrator."""


def refusal(fault: str, detail: object = "") -> Json:
    return {"fault": fault, "detail": str(detail)}


def number_of(settings: Json, node: str) -> int:
    """Until the members change for the first time, it is the node's place in their list."""
    return settings["numbers"][node] if "numbers" in settings else list(settings["nodes"]).index(node)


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


def spawn(action: str) -> int:
    """Runs another action of the resource agent in the background, beyond the deadline of this one."""
    return subprocess.Popen([sys.argv[0], action], start_new_session=True, stdin=subprocess.DEVNULL,
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).pid


def is_port_taken(port: int, own_pid: int | None) -> bool:
    return any(f"pid={own_pid}," not in line for line in run("ss", "-Hlntp", f"sport = :{port}").splitlines())


def last_change(files: Iterable[Path]) -> int | None:
    """Milliseconds since 1970."""
    times = []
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

    def delete(self) -> None:
        self.clear()
        self.path.unlink(missing_ok=True)
