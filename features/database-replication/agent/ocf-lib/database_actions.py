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
from database_node import ENGINES, RUNTIME, Node
from database_primary import is_synchronous, lead, promote
from database_setup import REQUESTS
from database_standby import cancel_rejoin, rejoin, rejoin_pid, stand_by

SUCCESS, ERROR, UNIMPLEMENTED, NOT_INSTALLED, NOT_CONFIGURED, NOT_RUNNING, PROMOTED, FAILED_PROMOTED = 0, 1, 3, 5, 6, 7, 8, 9


def report(node: Node, role: str, status: Json, standbys: list[Json]) -> None:
    now, kept = int(time.time() * 1000), node.history.get("keptIn")
    node.report.save(
        engine=node.kind, at=now, role=role, isEligible=node.own["eligible"], isSynchronous=is_synchronous(),
        timeline=status.get("timeline"), conflicts=status.get("conflicts", 0), standbys=standbys,
        currentAt=now if role == "primary" else node.report.get("currentAt") or node.history.get("currentAt"),
        freeBytes=shutil.disk_usage(node.engine.data.parent).free, rejoin=node.history.get("rejoin"),
        keptIn=kept if kept and Path(kept).exists() else None, error=node.history.get("error"))


def monitor(node: Node) -> int:
    is_rejoining = bool(rejoin_pid(node))
    # Read again: a rejoin may have ended just now.
    node = Node(node.kind)
    if node.memory and (is_rejoining or node.history.get("isIncomplete")):
        stand_by(node, False, is_rejoining)
        report(node, "rejoining", {}, [])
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
    if status["isPrimary"]:
        report(node, "primary", status, lead(node, status["position"], now))
    else:
        stand_by(node, status["streams"], False)
        report(node, "standby", status, [])
    if os.environ.get("OCF_RESKEY_CRM_meta_interval") == "0":
        node.set_scores()
    return PROMOTED if status["isPrimary"] else SUCCESS


def announce_stopped(node: Node) -> None:
    # A primary without standbys stays eligible, so that it can restart while the other nodes are away.
    node.announce(role="stopped", eligible=bool(node.own.get("isSole")), session=None)


def start(node: Node) -> None:
    """Always read-only, also after a crash as the primary."""
    if not node.history.get("isIncomplete") and not node.engine.pid():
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
    if node.report.get("currentAt"):
        with suppress(OSError):
            node.history.save(currentAt=node.report["currentAt"])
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


ACTIONS = {"start": start, "stop": stop, "monitor": monitor, "promote": promote, "demote": demote, "notify": notify}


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
                return {"monitor": NOT_RUNNING, "stop": SUCCESS}.get(action, NOT_INSTALLED)
            return ACTIONS[action](node) or SUCCESS
        except (Failure, OSError) as failure:
            if action in REQUESTS:
                print(json.dumps({"fault": "failed", "detail": str(failure)}))
                return SUCCESS
            print(f"ocf-exit-reason:{failure}", file=sys.stderr)
            return ERROR
