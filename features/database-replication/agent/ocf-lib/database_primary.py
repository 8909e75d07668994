"""A node becomes the primary, and as such grants standbys the right to take over."""
from __future__ import annotations

import os
import time
from contextlib import suppress

import database_decisions as decide
import database_mariadb_backup as backup
from database_clients import inherit_clients, remember_clients
from database_hazards import Hazard
from database_host import Json, is_synchronous, wait_until
from database_mariadb import AGENT_LOGIN, MariaDB
from database_mariadb_events import read_events, take_over_events
from database_node import Node
from database_review import blocks
from database_standby import doubts
from understudy.commands import Failure

DEMOTION_SECONDS = 10
# No standby reaches it.
UNKNOWN_POSITION = 2**64
# With these hazards, a commit may be acknowledged before a standby has it.
EARLY_COMMITS = ("setting", "running", "override", "old-sessions", "managed", "include", "other-standby", "not-reloaded")


def has_given_up(node: Node, peer: str) -> bool:
    return decide.has_given_up(node.announced.get(peer), node.own.get("token", ""), lambda: peer in node.safely_off)


def promote(node: Node) -> None:
    if not node.own.get("eligible"):
        raise Failure("this node may lack committed transactions")
    # The announcement of a demotion can still be on its way.
    if node.primary and not wait_until(lambda: not Node(node.kind).primary, DEMOTION_SECONDS):
        raise Failure(f"{node.primary} is the primary, and two must not accept writes")
    if found := doubts(node):
        node.announce(eligible=False, isSole=False)
        raise Failure(f"{found[0]['name']} has data that this node lacks")
    is_forced = bool(node.own.get("isForced"))
    node.engine.apply_received(is_forced)
    with suppress(OSError):
        remember_clients(node)
    generations = decide.next_generations(node.history["generations"], node.announced, is_forced, int(time.time()))
    node.history.save(generations=generations, wasPrimary=True, error=None, successors=node.peers, isInUse=True,
                      lineage=None)
    node.announce(granted={}, token=os.urandom(8).hex(), isForced=False, isSole=False, members=None, asksFor=None,
                  received=None, isOutranked=False, isStale=False, stale=[], shared={}, needs=None, events=None,
                  gap=node.history.get("gap"), sends=node.kind == "mariadb" and backup.is_installed())
    bound: dict[str, decide.Binding] = {peer: {} for peer in node.peers if not has_given_up(node, peer)}
    node.memory.save(bound=bound, samples=[], hazards=[], eventsAreDue=True)
    node.engine.wait_for(list(bound))
    node.engine.promote(generations[-1])
    node.announce(role="primary", isSole=not bound, clients=None)
    inherit_clients(node)


def lead(node: Node, sample: decide.Sample | None, is_paused: bool, hazards: list[Hazard]) -> list[Json]:
    """Returns the standbys' figures. `sample` is None if the server cannot be asked.

    In maintenance nothing is granted: a standby that fails is not fenced then, and commits would wait for it.
    """
    samples = decide.with_sample(node.memory.get("samples", []), sample or (time.monotonic(), UNKNOWN_POSITION))
    streams = (node.engine.standbys(sample[1], node.peers) if sample else
               dict.fromkeys(node.peers, decide.Stream(None, None, False)))
    before = node.own.get("granted")
    granted, bound, awaited = decide.review_grants(
        streams, node.others, samples, before, node.memory.get("bound", {peer: {} for peer in node.peers}),
        lambda peer: has_given_up(node, peer), is_synchronous(), not is_paused and not blocks(hazards))
    node.memory.save(bound=bound, samples=samples)
    commits_wait = is_synchronous() and not any(each["kind"] in EARLY_COMMITS for each in hazards)
    # `successors` tells the console after a power cut which nodes may have taken over.
    node.history.note(successors=list(bound), commitsWaited=commits_wait)
    node.engine.wait_for(awaited)
    lags = {peer: decide.lag_seconds(samples, stream.applied) for peer, stream in streams.items()}
    node.announce(role="primary", eligible=True, granted=granted, isSole=not bound,
                  **node.memory.get("offer", {}), gap=node.history.get("gap"),
                  stale=[peer for peer, lag in lags.items() if (lag or 0) > decide.APPLY_LIMIT_SECONDS],
                  token=node.own["token"] if granted == before else os.urandom(8).hex())
    return [{"node": peer, "isGranted": peer in granted, "lagSeconds": lags[peer], "lagBytes": stream.lag_bytes,
             "logBytes": stream.log_bytes} for peer, stream in streams.items()]


def serve_mariadb(node: Node) -> None:
    """What only a MariaDB primary has to do: send copies, and run the events."""
    if not isinstance(server := node.engine, MariaDB):
        return
    if any(said.get("receiver") for said in node.others.values()):
        node.spawn("send-copy")
    if node.memory.get("eventsAreDue"):
        take_over_events(server, node.history.get("events") or {})
        node.memory.save(eventsAreDue=False)
        node.history.note(events=None)
        node.survey.note(dueAt=0)
        server.status()
    node.announce(events=read_events(server), sends=backup.is_installed())


def send_copy(node: Node) -> None:
    for peer in node.peers:
        if fingerprint := node.announced.get(peer, {}).get("receiver"):
            # The standby reports the failure.
            with suppress(Failure, OSError):
                backup.send(node.settings, peer, fingerprint, AGENT_LOGIN)
