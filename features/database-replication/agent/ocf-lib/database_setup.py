"""Requests of Understudy's agent for the set-up and for repairs. Each takes and returns JSON."""
import hashlib
import os
import shutil
import time
from pathlib import Path

from database_host import Failure, Json, is_port_taken, refusal, run
from database_lifecycle import release
from database_node import ENGINES, Node
from database_standby import abandon_copy, can_go_back, copy, rejoin_pid


def inspect(node: Node, _request: Json) -> Json:
    if node.memory:
        return refusal("left-over")
    if node.settings:
        # A set-up was interrupted, or the resource was deleted by other means.
        undo(node, {})
    if not (found := ENGINES[node.kind].find()):
        return refusal("not-installed")
    engine = ENGINES[node.kind](found)
    for unit in found["units"]:
        if run("systemctl", "show", "--value", "--property=UnitFileState", unit) == "enabled":
            return refusal("starts-at-boot", unit)
    pid = engine.pid()
    if is_port_taken(found["port"], pid):
        return refusal("port-taken", found["port"])
    if not pid:
        engine.launch()
    try:
        facts = engine.inspect()
    except Failure as failure:
        return refusal("no-login", failure)
    finally:
        if not pid:
            engine.stop()
    if facts["replicates"]:
        return refusal("replicates")
    if facts["hasDataElsewhere"] or engine.data.is_mount() or engine.data.is_symlink():
        return refusal("layout", engine.data)
    return {"version": found["version"], "contents": facts["contents"][:5], "origin": facts["origin"],
            "bytes": int(run("du", "-sb", engine.data, timeout=None).split()[0]),
            "freeBytes": shutil.disk_usage(engine.data).free,
            "settings": {name: hashlib.sha256(str(value).encode()).hexdigest()
                         for name, value in {**facts["shared"], "port": found["port"]}.items()}}


def prepare(node: Node, request: Json) -> Json:
    found = ENGINES[node.kind].find()
    if node.settings or not found:
        raise Failure("the database changed since it was checked")
    node.settings.save(**request, **found, wasRunning=bool(ENGINES[node.kind](found).pid()),
                       logLimitBytes=shutil.disk_usage(found["data"]).free // 4)
    is_source = request["source"] == request["node"]
    node.history.save(generations=[0], wasPrimary=is_source)
    run("systemctl", "stop", found["units"][-1], timeout=None)
    node.engine.stop()
    node.engine.set_retired(False)
    node.engine.install()
    if is_source:
        node.engine.launch()
        node.engine.make_account()
    else:
        copy(node, request["source"], time.strftime("original-%Y%m%d-%H%M%S"))
        node.engine.stop()
        node.history.save(isIncomplete=False)
    return {}


def hand_over(node: Node, _request: Json) -> Json:
    node.engine.stop()
    return {}


def undo(node: Node, request: Json) -> Json:
    """Rolls `prepare` back. Data that the cluster has used stays."""
    if not (settings := dict(node.settings)):
        return {}
    is_unused = node.history.get("generations") == [0]
    kept = node.history.get("keptIn")
    if is_unused and kept and Path(kept).exists():
        node.engine.stop()
        shutil.rmtree(node.engine.data, ignore_errors=True)
        os.rename(kept, node.engine.data)
    release(node, request)
    if is_unused and settings.get("wasRunning"):
        run("systemctl", "start", settings["units"][-1], timeout=None)
    return {}


def force(node: Node, _request: Json) -> Json:
    if any(said["eligible"] for said in node.announced.values()):
        return refusal("has-primary")
    if node.own.get("role") != "standby":
        return refusal("unusable")
    if can_go_back(node):
        abandon_copy(node)
        node.history.save(isCopying=False, isKeptComplete=False, isIncomplete=False)
        node.engine.start(False)
    elif node.history.get("isIncomplete") or rejoin_pid(node):
        return refusal("unusable")
    os.environ["OCF_RESOURCE_INSTANCE"] = node.memory["resource"]
    node.announce(eligible=True, isForced=True)
    return {}


def copy_again(node: Node, _request: Json) -> Json:
    if not node.settings or not node.primary or not node.memory:
        return refusal("not-standby")
    node.memory.save(wantsCopy=True, retryAt=0)
    return {}


def release_log(node: Node, _request: Json) -> Json:
    node.engine.release_log()
    return {}


REQUESTS = {"inspect": inspect, "prepare": prepare, "hand-over": hand_over, "undo": undo,
            "force": force, "copy": copy_again, "release-log": release_log}
