"""The actions of the resource agent."""
import fcntl
import json
import os
import shutil
import sys
import time
from contextlib import suppress
from pathlib import Path

from database_host import Failure, Json, succeeds
from database_members import enforce_access, review_members
from database_lifecycle import REQUESTS as LIFECYCLE_REQUESTS
from database_node import ENGINES, RUNTIME, Node
from database_primary import is_synchronous, lead, promote
from database_setup import REQUESTS as SETUP_REQUESTS
from database_standby import can_go_back, cancel_rejoin, rejoin, rejoin_pid, stand_by
from database_watch import is_overdue, note_action, record_of, watch

SUCCESS, ERROR, UNIMPLEMENTED, NOT_CONFIGURED, NOT_RUNNING, PROMOTED, FAILED_PROMOTED = 0, 1, 3, 6, 7, 8, 9


def report(node: Node, role: str, status: Json, standbys: list[Json], is_paused: bool) -> None:
    now = int(time.time() * 1000)
    # The console offers to promote an incomplete copy that names a kept folder.
    kept = node.history.get("keptIn") if can_go_back(node) or not node.history.get("isIncomplete") else None
    is_idle = role == "standby" and not status["streams"]
    node.report.save(
        engine=node.kind, at=now, role=role, isEligible=node.own["eligible"], isSynchronous=is_synchronous(),
        timeline=status.get("timeline"), conflicts=status.get("conflicts", 0), standbys=standbys,
        currentAt=now if role == "primary" else node.report.get("currentAt") or node.history.get("currentAt"),
        freeBytes=shutil.disk_usage(node.engine.data.parent).free, rejoin=node.history.get("rejoin"),
        keptIn=kept if kept and Path(kept).exists() else None, error=node.history.get("error"),
        position=status.get("progress"), writtenAt=written_at(node) if is_idle else None, isPaused=is_paused,
        waitsFor=list(node.memory.get("bound", {})) if role == "primary" else [])


def written_at(node: Node) -> int | None:
    """A start touches the log too, so its time only counts while clients or the primary write to it."""
    return node.engine.log_time() if node.history.get("isInUse") else node.history.get("writtenAt")


def note_last_write(node: Node) -> None:
    if node.history.get("isInUse"):
        with suppress(OSError):
            node.history.save(writtenAt=written_at(node), isInUse=False)


def monitor(node: Node, is_paused: bool = False) -> int:
    is_rejoining = bool(rejoin_pid(node))
    # Read again: a rejoin may have ended just now.
    node = Node(node.kind)
    if node.memory and (is_rejoining or node.history.get("isIncomplete")):
        stand_by(node, False, is_rejoining, is_paused)
        report(node, "rejoining", {}, [], is_paused)
        return SUCCESS
    if not node.engine.pid():
        announce_stopped(node)
        return NOT_RUNNING
    now = time.monotonic()
    status = node.engine.status()
    if status["isPrimary"] and (node.primary or not node.history["wasPrimary"] or not node.memory):
        print("ocf-exit-reason:the database was made writable outside the cluster", file=sys.stderr)
        return FAILED_PROMOTED
    node.memory.save(resource=os.environ["OCF_RESOURCE_INSTANCE"])
    # Housekeeping never fails a running database. The next monitor repeats it.
    with suppress(Failure, OSError):
        if (status["isPrimary"] or status["streams"]) and not node.history.get("isInUse"):
            node.history.save(isInUse=True)
        if status["isPrimary"]:
            review_members(node)
    if status["isPrimary"]:
        report(node, "primary", status, lead(node, status["position"], now, is_paused), is_paused)
    else:
        stand_by(node, status["streams"], False, is_paused)
        report(node, "standby", status, [], is_paused)
    with suppress(Failure, OSError):
        enforce_access(node, status["isPrimary"])
    if os.environ.get("OCF_RESKEY_CRM_meta_interval") == "0":
        node.set_scores()
    return PROMOTED if status["isPrimary"] else SUCCESS


def announce_stopped(node: Node) -> None:
    # A primary without standbys stays eligible, so that it can restart while the other nodes are away.
    node.announce(role="stopped", eligible=bool(node.own.get("isSole")), session=None)


def start(node: Node) -> None:
    """Always read-only, also after a crash as the primary."""
    if not node.history.get("isIncomplete") and not node.engine.pid():
        note_last_write(node)
        try:
            node.engine.start(node.primary is not None)
        except (Failure, OSError):
            if not node.primary:
                node.announce(role="stopped", eligible=False, isSole=False)
                raise
            node.history.save(isIncomplete=True)
    node.memory.save(retryAt=0)
    monitor(node)


def stop(node: Node) -> None:
    cancel_rejoin(node)
    node.engine.stop()
    note_last_write(node)
    if node.report.get("currentAt"):
        with suppress(OSError):
            node.history.save(currentAt=node.report["currentAt"])
    record_of(node.kind).delete()
    node.memory.delete()
    node.report.delete()
    succeeds(lambda: announce_stopped(node))


def demote(node: Node) -> None:
    node.engine.stop()
    node.announce(role="standby", session=None)
    start(node)


def notify(node: Node) -> None:
    """Standbys turn to a new primary at once."""
    event = [os.environ.get(f"OCF_RESKEY_CRM_meta_notify_{part}") for part in ("type", "operation")]
    if event == ["post", "promote"] and node.primary:
        succeeds(lambda: monitor(node))


def stand_in(node: Node) -> None:
    # Pacemaker also cancels monitors while roles change, and then a standby must keep its grant.
    if is_overdue(record_of(node.kind)) and node.is_in_maintenance:
        monitor(node, is_paused=True)


def without_copy(node: Node, action: str) -> int:
    """A new or replaced node runs no database. It says so, because the others wait for a node that is silent."""
    if action == "promote":
        raise Failure("this node has no copy of the database")
    if action == "start":
        node.memory.save(retryAt=0)
    if action == "stop":
        node.memory.delete()
    succeeds(lambda: node.announce(role="stopped", eligible=False, session=None))
    return NOT_RUNNING if action == "monitor" and not node.memory else SUCCESS


REQUESTS = {**SETUP_REQUESTS, **LIFECYCLE_REQUESTS}
ACTIONS = {"start": start, "stop": stop, "monitor": monitor, "promote": promote, "demote": demote, "notify": notify,
           "stand-in": stand_in}


def main(action: str) -> int:
    kind = os.environ.get("OCF_RESKEY_engine", "")
    if kind not in ENGINES or os.environ.get("OCF_RESKEY_mode", "synchronous") not in ("synchronous", "asynchronous"):
        print("ocf-exit-reason:engine is postgresql or mariadb, and mode is synchronous or asynchronous", file=sys.stderr)
        return NOT_CONFIGURED
    if action in ("validate-all", "reload-agent"):
        return SUCCESS
    if action in ("rejoin", "rejoin-by-copy"):
        rejoin(Node(kind), action == "rejoin-by-copy")
        return SUCCESS
    if action == "watch":
        watch(kind)
        return SUCCESS
    if action not in ACTIONS and action not in REQUESTS:
        return UNIMPLEMENTED
    RUNTIME.mkdir(mode=0o700, exist_ok=True)
    with open(RUNTIME / f"{kind}.lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        node = Node(kind)
        try:
            if action in REQUESTS:
                print(json.dumps(REQUESTS[action](node, json.load(sys.stdin))))
                return SUCCESS
            if not node.settings:
                return without_copy(node, action)
            outcome = ACTIONS[action](node) or SUCCESS
            if action != "stand-in" and node.memory:
                note_action(kind)
            return outcome
        except (Failure, OSError) as failure:
            if action in REQUESTS:
                print(json.dumps({"fault": "failed", "detail": str(failure)}))
                return SUCCESS
            print(f"ocf-exit-reason:{failure}", file=sys.stderr)
            return ERROR
