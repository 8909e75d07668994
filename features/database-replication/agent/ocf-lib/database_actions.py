"""The actions of the resource agent."""
from __future__ import annotations

import fcntl
import json
import os
import shutil
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import Callable

from database_clients import announce_clients, list_clients, remember_clients, reset_clients
from database_decisions import has_successor, rivals
from database_disk import await_disk, check_disk
from database_exposure import confine
from database_hazards import Hazard, hazard
from database_host import RUNTIME, START_SECONDS, Json, NeedsLog, Overloaded, Refusal, is_synchronous, succeeds, wait_until
from database_lifecycle import REQUESTS as LIFECYCLE_REQUESTS
from database_members import enforce_access, offer_certificate, pin_certificates, review_members
from database_node import ENGINES, Node
from database_primary import lead, promote, send_copy, serve_mariadb
from database_rejoin import can_go_back, rejoin, settle_move, start_server
from database_review import blocks, review, survey
from database_setup import REQUESTS as SETUP_REQUESTS
from database_standby import note_lineage, stand_alone, stand_by
from database_watch import is_overdue, note_action, record_of, watch
from understudy import ocf
from understudy.commands import Failure
from understudy.ocf import NOT_RUNNING, SUCCESS

ELECTION_SECONDS = 2
MOST_HAZARDS = 30


def report(node: Node, role: str, status: Json, standbys: list[Json], is_paused: bool, hazards: list[Hazard]) -> None:
    now = int(time.time() * 1000)
    # The console offers to promote an incomplete copy that names a kept folder.
    kept = node.history.get("keptIn") if can_go_back(node) or not node.history.get("isIncomplete") else None
    is_idle = role == "standby" and not status["streams"]
    total = node.progress.get("total") if node.pid_of("rejoin") else None
    node.report.save(
        engine=node.kind, at=now, role=role, isEligible=node.own["eligible"], isSynchronous=is_synchronous(),
        timeline=status.get("timeline"), conflicts=status.get("conflicts", 0), standbys=standbys,
        currentAt=now if role == "primary" else node.report.get("currentAt") or node.history.get("currentAt"),
        freeBytes=shutil.disk_usage(node.engine.data.parent).free, rejoin=node.history.get("rejoin"),
        keptIn=kept if kept and Path(kept).exists() else None, error=node.history.get("error"),
        keptLogIn=str(log) if (log := Path(f"{node.engine.data}.rewound")).exists() else None,
        position=status.get("progress"), writtenAt=written_at(node) if is_idle else None, isPaused=is_paused,
        waitsFor=list(node.memory.get("bound", {})) if role == "primary" else [],
        hazards=sorted(hazards, key=lambda each: ("blocks", "weakens", "notice").index(each["effect"]))[:MOST_HAZARDS],
        copyReason=node.history.get("copyReason"), failures=node.history.get("failures", 0),
        server={"version": node.settings.get("instance", node.settings["version"]), "port": node.settings["port"],
                "folder": str(node.engine.data)},
        copy={"done": min(node.measured.get("done", 0), total), "total": total} if total else None)


def written_at(node: Node) -> int | None:
    """A start touches the log too, so its time only counts while clients or the primary write to it."""
    return node.engine.log_time() if node.history.get("isInUse") else node.history.get("writtenAt")


def note_last_write(node: Node) -> None:
    if node.history.get("isInUse"):
        with suppress(OSError):
            node.history.save(writtenAt=written_at(node), isInUse=False)


def is_starting(node: Node) -> bool:
    """A standby whose server awaits its recovery, is recovering or does not start. Its rejoin starts it, or shows why not."""
    if node.memory.get("isStarting") and node.engine.is_ready():
        node.memory.save(isStarting=False)
    return bool(node.memory.get("isStarting") and (node.primary or node.engine.pid() or has_successor(node.others)))


def monitor(node: Node, is_paused: bool = False) -> int:
    """A restart would not help a primary whose clients have taken all connections. It grants nothing meanwhile (L3)."""
    try:
        return examine(node, is_paused)
    except Overloaded as failure:
        node = Node(node.kind)
        if node.own.get("role") != "primary" or node.primary or not node.memory:
            raise
        hazards = [*node.memory.get("hazards", []), hazard("unchecked", "weakens", value=failure)]
        report(node, "primary", {}, lead(node, None, is_paused, hazards), is_paused, hazards)
        return ocf.RUNNING_PROMOTED


def examine(node: Node, is_paused: bool) -> int:
    is_rejoining = bool(node.pid_of("rejoin"))
    # Read again: a rejoin may have ended just now.
    node = Node(node.kind)
    if node.memory.get("isHandingOver"):
        if not node.primary:
            # Only a promotion has the time to start a large server.
            report(node, "rejoining", {}, [], is_paused, [])
            return SUCCESS
        node.memory.save(isHandingOver=False)
    if node.memory:
        node.memory.note(resource=os.environ["OCF_RESOURCE_INSTANCE"])
    if node.memory and (is_rejoining or node.history.get("isIncomplete") or is_starting(node)):
        if node.primary:
            stand_by(node, node.primary, {}, is_rejoining, is_paused, False)
        else:
            stand_alone(node, {}, is_paused)
        report(node, "rejoining", {}, [], is_paused, [])
        return SUCCESS
    if not node.engine.pid():
        announce_stopped(node)
        return NOT_RUNNING
    # Housekeeping never fails a running database. The next monitor repeats it.
    with suppress(Failure, OSError):
        node.engine.keep_login()
    now = time.monotonic()
    status = node.engine.status()
    is_primary = status["isPrimary"]
    if is_primary and (node.primary or not node.history["wasPrimary"] or not node.memory):
        return ocf.fail(ocf.FAILED_PROMOTED, "the database was made writable outside the cluster")
    node.memory.note(resource=os.environ["OCF_RESOURCE_INSTANCE"])
    if is_primary or status["streams"]:
        node.history.note(isInUse=True)
    hazards = review(node, is_primary)
    standbys: list[Json] = []
    if is_primary:
        with suppress(Failure, OSError):
            review_members(node)
        standbys = lead(node, (now, status["position"]), is_paused, hazards)
        try:
            serve_mariadb(node)
        except (Failure, OSError) as failure:
            hazards = [*hazards, hazard("unchecked", "weakens", value=failure)]
    elif node.primary:
        stand_by(node, node.primary, status, False, is_paused, blocks(hazards))
    else:
        hazards = [*stand_alone(node, status, is_paused), *hazards]
    report(node, "primary" if is_primary else "standby", status, standbys, is_paused, hazards)
    with suppress(Failure, OSError):
        enforce_access(node, is_primary)
        node.engine.tend(is_primary)
        (announce_clients if is_primary else remember_clients)(node)
    with suppress(Failure, OSError):
        offer_certificate(node)
        # The primary probes its standby, which has a new certificate on a new server or address.
        pin_certificates(node)
    if ocf.parameter("CRM_meta_interval") == "0":
        node.set_scores()
    return ocf.RUNNING_PROMOTED if is_primary else SUCCESS


def announce_stopped(node: Node) -> None:
    # A primary without standbys stays eligible, so that it can restart while the other nodes are away.
    node.announce(role="stopped", eligible=bool(node.own.get("isSole")), session=None, receiver=None, isStale=False)


def start(node: Node) -> None:
    """Always read-only, also after a crash as the primary."""
    settle_move(node)
    if not node.history.get("isIncomplete") and not node.engine.pid():
        note_last_write(node)
        confine(node)
        try:
            if node.history["wasPrimary"] and has_successor(node.others) and node.engine.has_crashed():
                # Pacemaker promotes only after this action, so the crash recovery is left to the rejoin.
                node.announce(role="standby", eligible=False, isSole=False)
                node.memory.save(isStarting=True)
            else:
                start_server(node)
        except (Failure, OSError) as failure:
            if not node.primary and not isinstance(failure, NeedsLog):
                node.announce(role="stopped", eligible=False, isSole=False)
                raise
            node.history.note(error=str(failure))
            node.memory.save(isStarting=True)
    node.memory.save(retryAt=0, startSeconds=node.memory.get("startSeconds", ocf.timeout_seconds(START_SECONDS)))
    try:
        monitor(node)
    except Failure:
        # The replay can end a server that has just answered, and a failed start would ban the node.
        if not node.primary:
            raise
        Node(node.kind).memory.save(isStarting=True)


def stop(node: Node) -> None:
    node.cancel_background()
    # Read again: the rejoin may have written until now.
    node = Node(node.kind)
    note_lineage(node)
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
    node.cancel_background()
    clients = list_clients(node)
    node.engine.stop()
    chosen = ocf.parameter("CRM_meta_notify_promote_uname").split()
    if rivals(node.others).keys() & chosen and not node.engine.has_crashed():
        # Clients wait for the promotion, so the rejoin starts the server. The node stays eligible in case that promotion fails.
        node.engine.mark_standby()
        note_last_write(node)
        node.memory.save(isHandingOver=True, isStarting=True, retryAt=0)
        node.announce(role="standby", session=None, clients=clients, isStale=True)
        report(node, "rejoining", {}, [], False, [])
    else:
        node.announce(role="standby", session=None, clients=clients)
        start(node)


def end_hand_over(node: Node) -> Node:
    """Starts the server of a demoted primary that is promoted again. Returns the node as it is then."""
    if not node.memory.get("isHandingOver"):
        return node
    node.memory.save(isHandingOver=False)
    start(node)
    node = Node(node.kind)
    node.announce(isStale=False)
    return node


def elect(node: Node) -> None:
    """Of several standbys, those that have received less lower their scores, and Pacemaker chooses again."""
    stand_alone(node, node.engine.status(), False)
    wait_until(lambda: None not in rivals(Node(node.kind).others).values(), ELECTION_SECONDS)
    node = Node(node.kind)
    stand_alone(node, node.engine.status(), False)
    if node.own["isOutranked"]:
        # The score must reach Pacemaker before the end of this action does.
        time.sleep(1)


def notify(node: Node) -> None:
    event = [ocf.parameter(f"CRM_meta_notify_{part}") for part in ("type", "operation")]
    if event not in (["pre", "promote"], ["post", "promote"], ["post", "start"]):
        return
    if event == ["post", "promote"] and node.primary:
        # Standbys turn to a new primary at once.
        succeeds(lambda: monitor(node))
    elif node.primary or node.own.get("role") != "standby" or not node.own["eligible"]:
        return
    elif node.history["wasPrimary"] and event == ["post", "start"]:
        # The standbys have announced their data now.
        succeeds(lambda: monitor(node))
    elif not node.history["wasPrimary"] and event == ["pre", "promote"] and rivals(node.others):
        succeeds(lambda: elect(node))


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
    succeeds(lambda: node.announce(role="stopped", eligible=False, session=None, asksFor=None, receiver=None))
    return NOT_RUNNING if action == "monitor" and not node.memory else SUCCESS


REQUESTS = {**SETUP_REQUESTS, **LIFECYCLE_REQUESTS}
ACTIONS: dict[str, Callable[[Node], int | None]] = {
    "start": start, "stop": stop, "monitor": monitor, "promote": lambda node: promote(end_hand_over(node)), "demote": demote,
    "notify": notify, "stand-in": stand_in}
# These run beside the other actions, without the lock.
BACKGROUND: dict[str, Callable[[Node], None]] = {
    "rejoin": rejoin, "rejoin-by-copy": lambda node: rejoin(node, wants_copy=True),
    "rejoin-by-restart": lambda node: rejoin(node, wants_restart=True),
    "survey": survey, "send-copy": send_copy, "reset-clients": reset_clients, "watch": lambda node: watch(node.kind)}


def main(action: str) -> int:
    kind = ocf.parameter("engine")
    if kind not in ENGINES or ocf.parameter("mode", "synchronous") not in ("synchronous", "asynchronous"):
        return ocf.fail(ocf.NOT_CONFIGURED, "engine is postgresql or mariadb, and mode is synchronous or asynchronous")
    if action in ("validate-all", "reload-agent"):
        return SUCCESS
    if action in BACKGROUND:
        BACKGROUND[action](Node(kind))
        return SUCCESS
    if action not in ACTIONS and action not in REQUESTS:
        return ocf.UNIMPLEMENTED
    RUNTIME.mkdir(mode=0o700, exist_ok=True)
    with open(RUNTIME / f"{kind}.lock", "w") as lock:
        # These requests only read, and can take longer than a monitor may wait.
        if action not in ("describe", "connect", "preview", "instances"):
            fcntl.flock(lock, fcntl.LOCK_EX)
        node = Node(kind)
        try:
            if action in REQUESTS:
                print(json.dumps(REQUESTS[action](node, json.load(sys.stdin))))
                return SUCCESS
            if not node.settings:
                return without_copy(node, action)
            reading = RUNTIME / f"{kind}.reading"
            if action in ("demote", "stop") and has_successor(node.others):
                await_disk(reading)
            elif action == "monitor" and node.own.get("role") == "primary" and has_successor(node.others):
                check_disk(reading, node.engine.files_to_read)
            outcome = ACTIONS[action](node) or SUCCESS
            if action != "stand-in" and node.memory.path.exists():
                note_action(kind)
            return outcome
        except Refusal as refusal:
            print(json.dumps(refusal.answer))
            return SUCCESS
        except (Failure, OSError) as failure:
            if action in REQUESTS:
                print(json.dumps({"fault": "failed", "detail": str(failure)}))
                return SUCCESS
            return ocf.fail(ocf.ERROR, failure)
