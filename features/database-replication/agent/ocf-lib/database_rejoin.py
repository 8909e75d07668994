"""A node rejoins the primary in the background, because a copy can take hours.

`isIncomplete`: the data cannot serve. `isCopying`: the folder is an unfinished copy. `filledFrom`: the generation whose
files a copy or a rewind has brought completely, so that only following is left.
"""
from __future__ import annotations

import shutil
import threading
import time
from contextlib import suppress
from pathlib import Path

import database_decisions as decide
from database_host import NeedsCopy, NeedsLog, Record, size_of, stamped, wait_until
from database_node import Node
from database_postgresql import PostgreSQL
from database_standby import note_lineage
from understudy.commands import Failure, run

STALLED_SECONDS = 20
ROOM_FACTOR = 1.2


def settle_move(node: Node) -> None:
    """`isMoving` is set around the renaming of the old folder, in either direction. Its place tells how that ended."""
    history = node.history
    if history.get("isMoving") and Path(history["keptIn"]).exists():
        history.save(isMoving=False)
    elif history.get("isMoving"):
        history.save(isMoving=False, isCopying=False, isIncomplete=not history.get("isKeptComplete"), keptIn=None)


def move(node: Node, old: Path, new: Path, **changes: object) -> None:
    node.history.save(**changes, isMoving=True)
    try:
        old.rename(new)
        run("sync", new.parent, timeout=None)
    finally:
        settle_move(node)


def is_superseded(node: Node) -> bool:
    return node.primary is not None and decide.is_superseded(
        node.history["generations"], node.announced[node.primary]["generations"],
        node.history["wasPrimary"] and node.history.get("commitsWaited", False))


def start_server(node: Node, is_forced: bool = False) -> None:
    try:
        node.engine.start(is_superseded(node))
    except NeedsLog:
        if not isinstance(node.engine, PostgreSQL) or not (is_forced or node.history["wasPrimary"]):
            raise
        node.engine.end_transactions()
        node.engine.start(False)


def abandon_copy(node: Node) -> None:
    """Stops the database. An unfinished copy gives way to the folder that it was to replace."""
    node.cancel_background()
    node.engine.stop()
    node.history = Record(node.history.path)
    settle_move(node)
    kept = node.history.get("keptIn")
    if node.history.get("isCopying") and kept and Path(kept).exists():
        node.history.note(filledFrom=None)
        node.engine.delete(node.engine.data)
        move(node, Path(kept), node.engine.data)
    node.engine.settle_folder()


def can_go_back(node: Node) -> bool:
    """Whether an unfinished copy was to replace a complete one, which is still there."""
    return bool(node.history.get("isCopying") and node.history.get("isKeptComplete")
                and Path(node.history["keptIn"]).exists())


def follow(node: Node, primary: str) -> None:
    node.engine.follow(primary)
    position = node.engine.status()["position"]

    def keeps_streaming() -> bool:
        # A stream that the primary rejects looks healthy for a moment.
        return not wait_until(lambda: not node.engine.status()["streams"], 0.5)

    while not wait_until(keeps_streaming, STALLED_SECONDS):
        before, position = position, node.engine.status()["position"]
        if position == before:
            raise node.engine.why_stalled(primary)


def measure(node: Node, has_ended: threading.Event) -> None:
    pause = 1.0
    while not has_ended.wait(pause):
        began = time.monotonic()
        node.measured.note(done=node.engine.copied_bytes(node.progress))
        pause = max(1, (time.monotonic() - began) * 10)


def make_room(node: Node, suffix: str, needed: int) -> None:
    """Keeps the old folder under its name plus `suffix`, or deletes an unfinished copy."""
    engine, data = node.engine, node.engine.data
    if node.history.get("isCopying"):
        node.history.note(filledFrom=None)
        engine.stop()
        engine.delete(data)
    # An emptied folder must not replace the previous data.
    kept = Path(f"{data}.{suffix if suffix == 'previous' and engine.has_data() else stamped(suffix)}")
    if shutil.disk_usage(data.parent).free + (size_of(kept) if kept.exists() else 0) < needed * ROOM_FACTOR:
        raise Failure(f"{data.parent} has no room for a copy of {needed >> 20} MB: enlarge it, delete kept folders ({data}.*) "
                      f"that you no longer need, or stop the cluster service on {node.name} and move {data} to another disk")
    if node.history.get("isCopying"):
        return
    engine.stop()
    begun = {"isKeptComplete": engine.has_data() and not node.history.get("isIncomplete"), "isIncomplete": True,
             "isCopying": True, "filledFrom": None}
    if data.exists():
        engine.leave_folder()
        engine.delete(kept)
        move(node, data, kept, **begun, keptIn=str(kept))
    else:
        node.history.save(**begun, keptIn=None)


def copy(node: Node, primary: str, suffix: str) -> None:
    engine, said = node.engine, node.announced[primary]
    if engine.data.is_mount() or engine.data.is_symlink():
        raise Failure(f"{engine.data} is a mount point or a link, so it cannot be set aside")
    needed = engine.check_copy(primary, bool(said.get("sends")))
    make_room(node, suffix, needed)
    node.measured.save(done=0)
    node.progress.save(total=needed)
    has_ended = threading.Event()
    threading.Thread(target=measure, args=(node, has_ended), daemon=True).start()
    try:
        engine.copy(primary, node.progress, bool(said.get("sends")))
    finally:
        has_ended.set()
    node.history.save(filledFrom=said["generations"][-1], gap=said.get("gap"), dropsRows=False)
    follow(node, primary)


def ensure_started(node: Node) -> None:
    """A server that does not start keeps its data: the cause is usually a setting, and a person can ask for a copy."""
    engine = node.engine
    if not engine.has_data():
        raise NeedsCopy(f"{engine.data} has no database")
    engine.await_start()
    if not engine.pid():
        try:
            start_server(node)
        except Failure:
            if engine.pid():
                raise
            # MariaDB refuses to drop the last transactions if they touched other tables than InnoDB's.
            engine.start(False)


def plan(node: Node, primary: str) -> decide.Rejoin:
    own, theirs = node.history["generations"], node.announced[primary]["generations"]
    if not own or own[-1] not in theirs or node.history.get("isIncomplete"):
        return decide.plan_rejoin(own, theirs, False, False)._replace(way="copy")
    try:
        ensure_started(node)
    except NeedsLog:
        # Nothing is lost: PostgreSQL does not follow a primary that lacks some of its WAL.
        node.engine.follow(primary)
    lineage, leading = node.engine.lineage(), node.engine.lineage(primary)
    return decide.plan_rejoin(own, theirs, decide.is_ahead(lineage, leading),
                              is_superseded(node) and lineage["id"] == leading["id"])


def rewind(node: Node, primary: str) -> None:
    node.engine.prepare_rewind(primary)
    node.history.save(isIncomplete=True)
    try:
        node.engine.rewind(primary)
    except Failure as failure:
        raise NeedsCopy(str(failure)) from None
    node.history.save(filledFrom=node.announced[primary]["generations"][-1])


def catch_up(node: Node, primary: str, wants_copy: bool) -> tuple[str, str | None]:
    """Returns how, and why it took a copy that it had not planned."""
    kept, why = "previous", None
    try:
        if wants_copy:
            # Data that cannot be compared may have more than the primary.
            kept = "diverged"
            with suppress(Failure):
                if node.engine.is_ready() or node.history.get("isIncomplete"):
                    kept = plan(node, primary).kept
        elif node.history.get("isIncomplete") and node.history.get("filledFrom") == node.announced[primary]["generations"][-1]:
            follow(node, primary)
            return "copied" if node.history.get("isCopying") else "rewound", None
        else:
            way, kept = plan(node, primary)
            if way == "rewind":
                rewind(node, primary)
            if way != "copy":
                follow(node, primary)
                return "rewound" if way == "rewind" else "followed", None
    except NeedsCopy as failure:
        why = str(failure)
        # A standby that had not applied all that it received shows only now what it has.
        with suppress(Failure):
            if node.engine.is_ready():
                kept = plan(node, primary).kept
    copy(node, primary, kept)
    return "copied", why


def rejoin(node: Node, wants_copy: bool = False, wants_restart: bool = False) -> None:
    if not (primary := node.primary):
        return
    node.progress.delete()
    try:
        settle_move(node)
        # Nothing is touched unless the primary answers.
        node.engine.greet(primary)
        if wants_restart:
            node.engine.stop()
        how, why = catch_up(node, primary, wants_copy)
        node.history.save(generations=node.announced[primary]["generations"], wasPrimary=False, isIncomplete=False,
                          isCopying=False, isKeptComplete=False, filledFrom=None, lineage=None, error=None, failures=0,
                          rejoin={"how": how, "at": int(time.time() * 1000)}, copyReason=why)
        note_lineage(node)
        node.survey.delete()
    except (Failure, OSError) as failure:
        error = node.engine.explain(failure) if isinstance(node.engine, PostgreSQL) else str(failure)
        node.history.save(error=error, failures=node.history.get("failures", 0) + 1)
    finally:
        node.progress.delete()
