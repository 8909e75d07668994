"""Requests of Understudy's agent for the set-up and for repairs. Each takes and returns JSON."""
from __future__ import annotations

import hashlib
import os
import shutil
import socket
from pathlib import Path

from database_exposure import confine
from database_hazards import Survey, digests, hazard, met_needs
from database_host import Json, Refusal, enabled_units, is_port_taken, size_of
from database_instances import find_instance, lacks_data, platform_of, require_mounted
from database_layouts import USUAL_FOLDERS
from database_lifecycle import release
from database_mariadb import MariaDB
from database_node import ENGINES, Node, checks_of
from database_postgresql import PostgreSQL
from database_rejoin import abandon_copy, can_go_back, start_server
from database_review import review
from understudy.commands import Failure, run

# Hazards of a standby that last until its server restarts.
ENDED_BY_RESTART = ("running", "differs", "replay-paused", "no-connection", "tls-pending")


def suitable_server(node: Node, request: Json, is_source: bool) -> tuple[Json, PostgreSQL | MariaDB]:
    """Refuses what can be told without asking the server."""
    found = find_instance(node.kind, request.get("instance"), is_source)
    engine = ENGINES[node.kind]({**found, "requiresTls": True})
    for unit in enabled_units(found["units"]):
        raise Refusal("starts-at-boot", unit)
    if engine.data.is_mount() or engine.data.is_symlink():
        raise Refusal("layout", engine.data)
    if is_port_taken(found["port"], engine.pid()):
        raise Refusal("port-taken", found["port"])
    return found, engine


def preview(node: Node, request: Json) -> Json:
    """The quick part of `inspect`. It changes nothing, so the contents of a stopped server stay unknown."""
    # The resource is also started on a node without a copy.
    if node.settings or (node.memory and not request.get("isAdded")):
        return {}
    if not ENGINES[node.kind].instances():
        require_mounted(USUAL_FOLDERS[node.kind])
        return {"lacks": "package", "contents": [], **platform_of(node.kind, {})}
    is_source = request["source"] == request["node"]
    if request.get("isAdded"):
        # `enrol` stops and disables the server, and checks the rest.
        found, engine = find_instance(node.kind, request.get("instance"), is_source), None
    else:
        found, engine = suitable_server(node, request, is_source)
    require_mounted(Path(found["data"]))
    server = {"version": found["version"], "folder": found["data"], **platform_of(node.kind, found)}
    if lacks_data(found):
        return {**server, "lacks": "data", "contents": []}
    if not engine or not engine.pid():
        return server
    facts = checks_of(engine).inspect()
    return {**server, "contents": facts["contents"][:5], "origin": facts["origin"]}


def list_instances(node: Node, _request: Json) -> Json:
    kind = ENGINES[node.kind]
    return {"instances": [{"name": found["instance"], "port": found["port"], "folder": found["data"]}
                          for found in filter(None, map(kind.find, kind.instances()))]}


def initialise(node: Node, request: Json) -> Json:
    """After an installation. It creates a database only in an empty folder (L4)."""
    if node.settings:
        raise Refusal("has-copy")
    found = find_instance(node.kind, request.get("instance"), False)
    for unit in enabled_units(found["units"]):
        run("systemctl", "disable", unit, timeout=None)
    if lacks_data(found):
        engine = ENGINES[node.kind](found)
        if engine.data.is_mount() or engine.data.is_symlink():
            raise Refusal("layout", engine.data)
        require_mounted(engine.data)
        engine.make_empty()
    return {}


def inspect(node: Node, request: Json) -> Json:
    """`needs` comes from the source's inspection. Without it, this node is the source."""
    if node.memory:
        raise Refusal("left-over")
    if node.settings:
        # A set-up was interrupted, or the resource was deleted by other means.
        undo(node, {})
    is_source = "needs" not in request
    found, engine = suitable_server(node, request, is_source)
    require_mounted(engine.data)
    if lacks_data(found):
        raise Refusal("not-initialised", engine.data)
    checks = checks_of(engine)
    pid = engine.pid()
    try:
        if not pid:
            engine.launch()
        try:
            facts = checks.inspect()
        except Failure as failure:
            raise Refusal("no-login", failure) from None
        hazards, shared = checks.read(())
        surveyed = checks.survey(True) if is_source else Survey([], [])
    finally:
        if not pid:
            engine.stop()
    if facts["replicates"]:
        raise Refusal("replicates")
    for place in facts["elsewhere"]:
        raise Refusal("layout", place)
    # The first start in the cluster would empty them: PostgreSQL resets unlogged tables whenever it starts as a standby.
    hazards += [each for each in surveyed.hazards if each["kind"] == "unlogged"]
    if not is_source:
        # The copy replaces what is in the data folder, except the node's own configuration files.
        replaced = f"{engine.data}/{'postgresql.auto.conf' if found.get('etc') == found['data'] else ''}"
        hazards = [each for each in hazards if each["kind"] != "override" and not each["file"].startswith(replaced)]
        hazards += [hazard(f"no-{kind}", "blocks", name) for kind, name in request["needs"] if not checks.has((kind, name))]
    return {**{key: found[key] for key in ("version", "instance", "port") if key in found}, "folder": found["data"],
            "contents": facts["contents"][:5], "origin": facts["origin"], "hazards": hazards,
            "needs": met_needs(surveyed.needs, checks.has), **platform_of(node.kind, found),
            "bytes": size_of(engine.data), "freeBytes": shutil.disk_usage(engine.data).free,
            "settings": {name: hashlib.sha256(str(value).encode()).hexdigest()
                         for name, value in {**digests(shared), "port": found["port"]}.items()}}


def prepare(node: Node, request: Json) -> Json:
    """A standby only tries its login. It takes its copy when the cluster serves the database."""
    is_source = request["source"] == request["node"]
    found = find_instance(node.kind, request.get("instance"), is_source)
    if node.settings:
        raise Failure("the database changed since it was checked")
    node.history.save(generations=[0] if is_source else [], wasPrimary=is_source, isIncomplete=not is_source)
    node.settings.save(**{**request, **found}, wasRunning=bool(ENGINES[node.kind](found).pid()), requiresTls=True,
                       offersTls=True, listened=ENGINES[node.kind](found).listened(),
                       logLimitBytes=shutil.disk_usage(found["data"]).free // 4)
    run("systemctl", "stop", found["units"][-1], timeout=None)
    node.engine.stop()
    node.engine.set_retired(False)
    node.engine.install()
    confine(node)
    if is_source:
        node.engine.launch()
        node.engine.make_account()
        return {"certificate": node.engine.renew_certificate()} if isinstance(node.engine, MariaDB) else {}
    if isinstance(node.engine, MariaDB):
        node.engine.pin(request["source"], request.get("certificate", ""))
    node.engine.greet(request["source"])
    return {}


def hand_over(node: Node, _request: Json) -> Json:
    node.engine.stop()
    return {}


def undo(node: Node, request: Json) -> Json:
    """Rolls `prepare` back. Data that the cluster has used stays."""
    if not (settings := dict(node.settings)):
        return {}
    is_unused = node.history.get("generations") in ([0], [])
    kept = node.history.get("keptIn")
    # Earlier releases copied during the set-up.
    if node.history.get("generations") == [0] and kept and Path(kept).exists():
        node.engine.stop()
        shutil.rmtree(node.engine.data, ignore_errors=True)
        os.rename(kept, node.engine.data)
    release(node, request)
    if is_unused and settings.get("wasRunning"):
        run("systemctl", "start", settings["units"][-1], timeout=None)
    return {}


def force(node: Node, _request: Json) -> Json:
    if any(said["eligible"] for said in node.announced.values()):
        raise Refusal("has-primary")
    if node.own.get("role") != "standby":
        raise Refusal("unusable")
    if can_go_back(node):
        abandon_copy(node)
        start_server(node, is_forced=True)
    elif node.history.get("isIncomplete"):
        raise Refusal("unusable")
    else:
        # A rejoin that has not changed the data may still wait for the lost primary.
        node.cancel_background()
        if Node(node.kind).history.get("isIncomplete"):
            raise Refusal("unusable")
        if not node.engine.is_ready():
            node.engine.stop()
            start_server(node, is_forced=True)
    os.environ["OCF_RESOURCE_INSTANCE"] = node.memory["resource"]
    node.announce(eligible=True, isForced=True)
    return {}


def copy_again(node: Node, _request: Json) -> Json:
    if not node.settings or not node.primary or not node.memory:
        raise Refusal("not-standby")
    node.memory.save(wantsCopy=True, retryAt=0)
    return {}


def repair(node: Node, request: Json) -> Json:
    """Removes the hazards that need no decision. A standby may restart or take a new copy; the primary keeps running."""
    if not node.settings or not node.memory or not node.engine.is_ready() or node.pid_of("rejoin"):
        raise Refusal("not-running")
    is_primary = node.engine.status()["isPrimary"]
    for unit in enabled_units(node.settings["units"]):
        run("systemctl", "disable", unit, timeout=None)
    if not is_primary and "shared" in request:
        node.checks.take_settings(node.settings["port"], request["shared"])
    node.settings.save(offersTls=True)
    node.engine.install()
    node.checks.repair(is_primary)
    node.survey.note(dueAt=0)
    if not is_primary and node.primary:
        kinds = {each["kind"] for each in review(node, False)}
        node.memory.save(wantsRestart=not kinds.isdisjoint(ENDED_BY_RESTART), retryAt=0,
                         wantsCopy="gaps" in kinds and not node.announced[node.primary].get("dropsRows"))
    return {}


def connect(node: Node, request: Json) -> Json:
    if not node.settings:
        raise Refusal("not-running")
    port = node.settings["port"]
    try:
        socket.create_connection((request["address"], port), 3).close()
        return {"port": port, "answers": True}
    except OSError:
        return {"port": port, "answers": False}


def release_log(node: Node, _request: Json) -> Json:
    node.engine.release_log()
    return {}


REQUESTS = {"preview": preview, "inspect": inspect, "prepare": prepare, "hand-over": hand_over, "undo": undo, "connect": connect,
            "force": force, "copy": copy_again, "repair": repair, "release-log": release_log, "initialise": initialise,
            "instances": list_instances}
