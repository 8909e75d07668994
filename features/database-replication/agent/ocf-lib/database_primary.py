"""The primary decides which standbys may take over. `granted`: they may. `bound`: they may still believe so."""
import os
import time
from contextlib import suppress

from database_host import Failure, Json, wait_until
from database_node import Node

LAG_LIMIT_SECONDS = 5
DEMOTION_SECONDS = 10
GENERATIONS_KEPT = 20


def is_synchronous() -> bool:
    return os.environ.get("OCF_RESKEY_mode") != "asynchronous"


def has_given_up(node: Node, peer: str) -> bool:
    """Whether it is certain that the peer will not take over."""
    said = node.announced.get(peer)
    if not said:
        return peer in node.safely_off
    return not said["eligible"] and (said["role"] == "stopped" or said.get("seen") == node.own["token"])


def promote(node: Node) -> None:
    if not node.own.get("eligible"):
        raise Failure("this node may lack committed transactions")
    # The announcement of a demotion can still be on its way.
    if node.primary and not wait_until(lambda: not Node(node.kind).primary, DEMOTION_SECONDS):
        raise Failure(f"{node.primary} is the primary, and two must not accept writes")
    node.engine.apply_received()
    known = [number for said in node.announced.values() for number in said["generations"]]
    generation = max(int(time.time()), max(known, default=0) + 1)
    # After a forced promotion no other node shares this history, so each keeps its data and takes a new copy.
    earlier = [] if node.own.get("isForced") else node.history["generations"][-GENERATIONS_KEPT:]
    node.history.save(generations=[*earlier, generation], wasPrimary=True, error=None, successors=node.peers,
                      isInUse=True)
    node.announce(granted={}, token=os.urandom(8).hex(), isForced=False, isSole=False, members=None, asksFor=None)
    bound = {peer: {} for peer in node.peers if not has_given_up(node, peer)}
    node.memory.save(bound=bound, samples=[])
    node.engine.wait_for(list(bound))
    node.engine.promote(generation)
    node.announce(role="primary", isSole=not bound)


def lead(node: Node, position: int, now: float, is_paused: bool) -> list[Json]:
    """Grants and withdraws the right to take over. `position` was read after `now`. Returns the standbys' figures.

    In maintenance nothing is granted: a standby that fails is not fenced then, and commits would wait for it.
    """
    samples = [*node.memory.get("samples", [])[-300:], [now, position]]
    bound: dict[str, Json] = node.memory.get("bound", {peer: {} for peer in node.peers})
    bound = {peer: terms for peer, terms in bound.items() if peer in node.peers}
    before = node.own.get("granted")
    streams = node.engine.standbys(position)
    granted, figures = {}, []
    for peer in node.peers:
        received = streams[peer].pop("received")
        session = node.announced.get(peer, {}).get("session")
        # The standby has everything that was committed before this time.
        complete_at = max((at for at, written in samples if received and written <= received), default=None)
        if not is_paused and session and complete_at and now - complete_at <= LAG_LIMIT_SECONDS:
            terms = [session, is_synchronous()]
            if bound.get(peer, {}).get("terms") != terms:
                bound[peer] = {"terms": terms, "since": now}
            if complete_at > bound[peer]["since"]:
                granted[peer] = session
        elif peer in bound and before is not None and peer not in before and has_given_up(node, peer):
            del bound[peer]
        lag = round(now - (complete_at or samples[0][0]), 1) if received else None
        figures.append({"node": peer, "isGranted": peer in granted, "lagSeconds": lag, **streams[peer]})
    node.memory.save(bound=bound, samples=samples)
    if node.history.get("successors") != list(bound):
        # Tells the console after a power cut which nodes may have taken over. A full disk must not fail the monitor.
        with suppress(OSError):
            node.history.save(successors=list(bound))
    # Asynchronous commits also wait for a standby that fell behind, until it has given up. That limits the loss.
    node.engine.wait_for([peer for peer in bound if is_synchronous() or peer not in granted])
    node.announce(role="primary", eligible=True, granted=granted, isSole=not bound,
                  token=node.own["token"] if granted == before else os.urandom(8).hex())
    return figures
