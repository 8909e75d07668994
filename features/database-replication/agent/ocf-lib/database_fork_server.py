"""Keeps the resource agent's code loaded, and forks a process for each action. It keeps nothing that an action has read.

The child greets with one byte. The request is its length, then the action and the environment's names and values, separated by
NUL. The answer is the exit code in one byte, then the error output.
"""
from __future__ import annotations

import gc
import io
import os
import signal
import socket
import sys
import threading
import traceback
from contextlib import suppress
from typing import Callable

from database_host import RUNTIME, begin_action, spawn
from understudy import ocf

# A change of these ends the server. Packages replace files by renaming, which changes their folder. glibc maps its locales once.
SOURCES = (sys.argv[0], sys.path[0], sys.executable, "/etc/ld.so.cache", "/usr/lib/locale/locale-archive")
CHECK_SECONDS = 1


def identity(path: str) -> tuple[int, int] | None:
    with suppress(OSError):
        found = os.stat(path)
        return found.st_ino, found.st_ctime_ns
    return None


LOADED = list(map(identity, SOURCES))


def is_current() -> bool:
    return list(map(identity, SOURCES)) == LOADED


def start_after(action: str, outcome: int) -> None:
    """Only after a recurring monitor: a database must inherit Pacemaker's limits and control group, not those of a login."""
    is_recurring = action == "monitor" and ocf.parameter("CRM_meta_interval", "0") != "0"
    if is_recurring and outcome in (ocf.SUCCESS, ocf.RUNNING_PROMOTED):
        with suppress(OSError):
            spawn("fork-server")


def end_with(caller: socket.socket) -> None:
    """Pacemaker kills the caller at the timeout. The action and its programs must end with it."""
    with suppress(OSError):
        caller.recv(1)
    os.killpg(0, signal.SIGKILL)


def answer(caller: socket.socket, run_action: Callable[[str], int]) -> None:
    os.setsid()
    begin_action()
    caller.sendall(b"+")
    with caller.makefile("rb") as stream:
        length = int.from_bytes(stream.read(4), "big")
        request = stream.read(length)
    if not 0 < length == len(request):
        return
    action, *variables = os.fsdecode(request).split("\0")
    os.environ.update(zip(variables[::2], variables[1::2]))
    threading.Thread(target=end_with, args=(caller,), daemon=True).start()
    sys.stderr = errors = io.StringIO()
    try:
        outcome = run_action(action)
    except Exception:
        traceback.print_exc()
        outcome = ocf.ERROR
    caller.sendall(bytes([outcome]) + errors.getvalue().encode(errors="replace"))


def reap_children() -> None:
    """With SIGCHLD ignored, their processor time would be counted for no process."""
    with suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def serve(run_action: Callable[[str], int]) -> None:
    """Until the resource stops, the code is updated, or a later server takes the socket."""
    kind = ocf.parameter("engine")
    path, memory = RUNTIME / f"{kind}.socket", RUNTIME / f"{kind}.memory.json"
    os.environ.clear()
    # A collection in a child would copy all pages.
    gc.freeze()
    with socket.socket(socket.AF_UNIX) as listener:
        path.unlink(missing_ok=True)
        listener.bind(str(path))
        path.chmod(0o600)
        own = identity(str(path))
        listener.listen()
        listener.settimeout(CHECK_SECONDS)
        while memory.exists() and identity(str(path)) == own and is_current():
            reap_children()
            with suppress(socket.timeout), listener.accept()[0] as caller:
                if not is_current():
                    return
                if os.fork() == 0:
                    try:
                        listener.close()
                        answer(caller, run_action)
                    finally:
                        os._exit(0)
