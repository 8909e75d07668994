"""A standby follows the primary, and rejoins it in the background, because a copy can take hours."""
import os
import shutil
import signal
import time
from contextlib import suppress
from pathlib import Path

from database_host import Failure, live_pid, spawn, wait_until, write
from database_members import adopt_members
from database_node import RUNTIME, Node

RETRY_SECONDS = 10
STALLED_SECONDS = 20
ROOM_FACTOR = 1.2


def rejoin_pid(node: Node) -> int | None:
    return live_pid(RUNTIME / f"{node.kind}.pid", "rejoin")


def cancel_rejoin(node: Node) -> None:
    if pid := rejoin_pid(node):
        with suppress(ProcessLookupError):
            os.killpg(pid, signal.SIGKILL)


def abandon_copy(node: Node) -> None:
    """Stops the database. An unfinished copy gives way to the folder that it was to replace."""
    kept = node.history.get("keptIn")
    cancel_rejoin(node)
    node.engine.stop()
    if node.history.get("isCopying") and kept and Path(kept).exists():
        shutil.rmtree(node.engine.data, ignore_errors=True)
        Path(kept).rename(node.engine.data)


def can_go_back(node: Node) -> bool:
    """Whether an unfinished copy was to replace a complete one, which is still there."""
    return bool(node.history.get("isCopying") and node.history.get("isKeptComplete")
                and Path(node.history["keptIn"]).exists())


def has_newest_data(node: Node) -> bool:
    """After all nodes were stopped, only the last primary may serve, and only all nodes together know which it is."""
    if not node.history.get("wasPrimary") or node.history.get("isIncomplete"):
        return False
    asked = {*node.peers, *node.announced}
    # A successor was one of the peers. If a peer or its data is gone, any node may have inherited from it.
    if node.settings.get("hasLostPeer") or any(not node.announced.get(peer, {}).get("generations") for peer in node.peers):
        asked |= node.cluster_nodes
    others = [node.announced.get(name) for name in asked - {node.name}]
    return all(said and not said["eligible"]
               and (said["generations"][-1:], bool(said["wasPrimary"])) < (node.history["generations"][-1:], True)
               for said in others)


def stand_by(node: Node, streams: bool, is_rejoining: bool, is_paused: bool) -> None:
    """In maintenance it gives up its grant, and leaves the database as the administrator has it."""
    if not node.primary:
        keeps_grant = node.own.get("eligible") and (not is_paused or node.history.get("wasPrimary"))
        node.announce(role="standby", eligible=not is_rejoining and bool(keeps_grant or has_newest_data(node)))
        return
    primary = node.announced[node.primary]
    with suppress(Failure, OSError):
        adopt_members(node, primary)
    is_admitted = node.name in (primary.get("members") or node.settings["nodes"])
    is_joined = (not is_rejoining and not is_paused and not node.memory.get("wantsCopy")
                 and not node.history.get("isIncomplete") and node.history["generations"] == primary["generations"])
    # A grant is for one session: a restart or a rejoin can discard what was received.
    session = (node.own.get("session") or (os.urandom(8).hex() if streams else None)) if is_joined else None
    eligible = session is not None and primary["granted"].get(node.name) == session
    node.announce(role="standby", eligible=eligible, session=session, seen=primary["token"], isSole=False, isForced=False,
                  asksFor=None if is_admitted else node.settings["nodes"][node.name])
    if is_paused or not is_admitted or node.primary not in node.peers:
        return
    now = time.monotonic()
    if is_rejoining or eligible or (is_joined and streams):
        node.memory.save(retryAt=now + RETRY_SECONDS)
        if eligible and streams:
            node.report["currentAt"] = int(time.time() * 1000)
            if node.history.get("error") or node.report["currentAt"] - node.history.get("currentAt", 0) > 60_000:
                node.history.save(currentAt=node.report["currentAt"], error=None)
    elif now >= node.memory.get("retryAt", 0) or node.memory.get("tried") != primary["generations"]:
        node.announce(session=None)
        action = "rejoin-by-copy" if node.memory.get("wantsCopy") else "rejoin"
        node.memory.save(retryAt=now + RETRY_SECONDS, tried=primary["generations"], wantsCopy=False)
        write(RUNTIME / f"{node.kind}.pid", str(spawn(action)))


def follow(node: Node, primary: str) -> None:
    node.engine.follow(primary)
    position = node.engine.status()["position"]

    def keeps_streaming() -> bool:
        # A stream that the primary rejects looks healthy for a moment.
        return not wait_until(lambda: not node.engine.status()["streams"], 0.5)

    while not wait_until(keeps_streaming, STALLED_SECONDS):
        before, position = position, node.engine.status()["position"]
        if position == before:
            raise Failure("replication does not start")


def copy(node: Node, primary: str, suffix: str) -> None:
    """Replaces the data. The old folder is kept under its name plus `suffix`."""
    data = node.engine.data
    needed = node.engine.greet(primary)
    if node.history.get("isCopying"):
        node.engine.stop()
        shutil.rmtree(data, ignore_errors=True)
    if shutil.disk_usage(data.parent).free < needed * ROOM_FACTOR:
        raise Failure(f"{data.parent} has no room for a copy of {needed >> 20} MB")
    was_complete = not node.history.get("isIncomplete")
    node.history.save(isIncomplete=True)
    node.engine.stop()
    if data.exists():
        kept = Path(f"{data}.{suffix}")
        shutil.rmtree(kept, ignore_errors=True)
        node.history.save(keptIn=str(kept), isKeptComplete=was_complete)
        data.rename(kept)
    node.history.save(isCopying=True)
    node.engine.copy(primary)
    follow(node, primary)
    node.history.save(isCopying=False, isKeptComplete=False)


def rejoin(node: Node, wants_copy: bool) -> None:
    if not (primary := node.primary):
        return
    generations = node.announced[primary]["generations"]
    own = node.history["generations"]
    is_related = bool(own) and own[-1] in generations
    try:
        # Nothing is touched unless the primary answers.
        node.engine.greet(primary)
        how = None
        if is_related and not wants_copy and not node.history.get("isIncomplete"):
            with suppress(Failure):
                # A rewind that fails may have changed the data. Rewound data needs the primary's log.
                node.history.save(isIncomplete=node.engine.CAN_REWIND)
                was_rewound = node.engine.rewind(primary)
                node.history.save(isIncomplete=was_rewound)
                follow(node, primary)
                how = "rewound" if was_rewound else "followed"
        if not how:
            kept = f"{'diverged' if own else 'original'}-{time.strftime('%Y%m%d-%H%M%S')}"
            copy(node, primary, "previous" if is_related else kept)
        node.history.save(generations=generations, wasPrimary=False, isIncomplete=False, error=None,
                          rejoin={"how": how or "copied", "at": int(time.time() * 1000)})
    except (Failure, OSError) as failure:
        node.history.save(error=str(failure))
