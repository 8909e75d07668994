"""A standby answers the primary's grants, and without a primary finds out whether it may take over."""
from __future__ import annotations

import os
import time
from contextlib import suppress

import database_decisions as decide
from database_hazards import Hazard, hazard
from database_host import Json
from database_members import adopt_members, pin_certificates
from database_node import Node
from understudy.commands import Failure

RETRY_SECONDS = 10
LONGEST_RETRY_SECONDS = 3600
RECORD_MS = 60_000


def note_lineage(node: Node) -> None:
    """The record speaks for a standby while its server is stopped. The data has at least that much."""
    if node.history["generations"] and not node.history["wasPrimary"] and not node.history.get("isIncomplete"):
        with suppress(Failure):
            node.history.note(lineage=node.engine.latest(node.engine.lineage(), node.history["generations"]))


def doubts(node: Node) -> list[Hazard]:
    """Compares the data of the last primary with its standbys'. A granted standby has proved its data by streaming."""
    if not node.history["wasPrimary"] or node.own.get("isForced"):
        return []
    own = node.engine.lineage()
    return [hazard("went-back" if node.others[peer]["lineage"]["id"] == own["id"] else "other-database", "blocks", peer)
            for peer in decide.peers_ahead(own, node.history["generations"], node.others)]


def is_last_primary(node: Node) -> bool:
    if not node.history.get("wasPrimary"):
        return False
    asked = {*node.peers, *node.announced}
    # A successor was one of the peers. If a peer or its data is gone, any node may have inherited from it.
    if node.settings.get("hasLostPeer") or any(not node.announced.get(peer, {}).get("generations") for peer in node.peers):
        asked |= node.cluster_nodes
    return decide.is_last_primary(node.history["generations"], asked - {node.name}, node.others)


def stand_alone(node: Node, status: Json, is_paused: bool) -> list[Hazard]:
    """Without a primary. `status` is empty while the server does not answer."""
    if not status:
        node.announce(role="standby", eligible=False)
        return []
    note_lineage(node)
    found = doubts(node)
    keeps_grant = node.own.get("eligible") and (not is_paused or node.history["wasPrimary"])
    received = None if node.history["wasPrimary"] else status.get("received")
    node.announce(role="standby", eligible=not found and bool(keeps_grant or is_last_primary(node)), received=received,
                  isOutranked=received is not None and decide.is_outranked(received, node.others),
                  **({"isSole": False} if found else {}))
    return found


def stand_by(node: Node, name: str, status: Json, is_rejoining: bool, is_paused: bool, is_blocked: bool) -> None:
    """Beside the primary `name`. In maintenance it gives up its grant, and leaves the database as the administrator has it."""
    primary = node.announced[name]
    with suppress(Failure, OSError):
        adopt_members(node, primary)
        pin_certificates(node)
    streams = status.get("streams", False)
    is_admitted = node.name in (primary.get("members") or node.settings["nodes"])
    is_joined = (bool(status) and not is_paused and not node.memory.get("wantsCopy") and not node.memory.get("wantsRestart")
                 and node.history["generations"] == primary["generations"])
    answer = decide.answer_primary(node.name, primary, node.own.get("session"), os.urandom(8).hex(),
                                   is_joined and not is_blocked, streams)
    node.announce(**answer, role="standby", isSole=False, isForced=False, received=None, isOutranked=False,
                  isStale=node.name in primary.get("stale", []), clients=None,
                  receiver=node.progress.get("receiver") if is_rejoining else None,
                  asksFor=None if is_admitted else node.settings["nodes"][node.name])
    if is_joined and primary.get("events"):
        node.history.note(events=primary["events"])
    if is_paused or not is_admitted or name not in node.peers:
        return
    now = time.monotonic()
    if is_rejoining or answer["eligible"] or (is_joined and streams):
        # Each attempt at a copy reads the whole primary.
        failures = node.history.get("failures", 0) if node.history.get("isCopying") else 0
        node.memory.save(retryAt=now + min(RETRY_SECONDS * 3**failures, LONGEST_RETRY_SECONDS))
        if answer["eligible"] and streams:
            node.report["currentAt"] = int(time.time() * 1000)
            if node.history.get("error") or node.report["currentAt"] - node.history.get("currentAt", 0) > RECORD_MS:
                node.history.note(currentAt=node.report["currentAt"], error=None)
                note_lineage(node)
    elif now >= node.memory.get("retryAt", 0) or node.memory.get("tried") != primary["generations"]:
        node.announce(session=None)
        wish = "-by-copy" if node.memory.get("wantsCopy") else "-by-restart" if node.memory.get("wantsRestart") else ""
        node.memory.save(retryAt=now + RETRY_SECONDS, tried=primary["generations"], wantsCopy=False, wantsRestart=False,
                         isStarting=True)
        node.spawn("rejoin", wish)
