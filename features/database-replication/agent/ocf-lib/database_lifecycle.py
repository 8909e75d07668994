"""Requests that give this node a copy, follow the cluster's nodes, and end the replication."""
from __future__ import annotations

import shutil

from database_exposure import confine, end_confinement
from database_hazards import met_needs
from database_host import Json, Refusal, is_port_taken, succeeds
from database_instances import find_instance, lacks_data, platform_of, require_mounted
from database_mariadb import MariaDB
from database_members import access_settings, free_number, members_of, seed_of, set_members
from database_node import ENGINES, Node, checks_of
from database_postgresql import PostgreSQL
from database_rejoin import ROOM_FACTOR, abandon_copy
from database_watch import record_of
from understudy.commands import Failure, run

# Chosen at the set-up. Those of earlier releases have none of them.
CHOICES = ("requiresTls", "offersTls", "admitsClients")


def describe(node: Node, _request: Json) -> Json:
    """On the primary: what a new standby needs."""
    if not node.settings or node.own.get("role") != "primary":
        raise Refusal("not-primary")
    hazards, shared = node.checks.read(["primary"])
    for each in hazards:
        if each["kind"] == "invalid":
            raise Failure(f"correct the primary's configuration first: {each['value']}")
    return {**{key: node.settings[key] for key in ("version", "port", "clients", "instance", *CHOICES)
               if key in node.settings},
            "members": members_of(node.settings), "password": seed_of(node.settings),
            "bytes": node.engine.size(None), "shared": shared, **platform_of(node.kind, node.settings),
            "needs": met_needs(node.checks.survey(False).needs, node.checks.has)}


def enrol(node: Node, request: Json) -> Json:
    """Checks first. The monitor then asks the primary for admission, and starts the copy."""
    source = request["source"]
    if node.settings:
        raise Refusal("has-copy")
    default = f"{source['version']}/main" if node.kind == "postgresql" else None
    found = find_instance(node.kind, source.get("instance", default), False)
    engine = ENGINES[node.kind](found)
    checks = checks_of(engine)
    require_mounted(engine.data)
    if lacks_data(found):
        raise Refusal("not-initialised", engine.data)
    if found["version"] != source["version"]:
        raise Refusal("other-version", source["version"])
    if engine.data.is_mount() or engine.data.is_symlink():
        raise Refusal("layout", engine.data)
    if is_port_taken(source["port"], engine.pid()):
        raise Refusal("port-taken", source["port"])
    free = shutil.disk_usage(engine.data.parent).free
    if free < source["bytes"] * ROOM_FACTOR:
        raise Refusal("too-small", int(source["bytes"] * ROOM_FACTOR) >> 20)
    if names := checks.differences(source["port"], source["shared"]):
        raise Refusal("other-settings", ", ".join(names))
    if missing := [name for kind, name in source.get("needs", []) if not checks.has((kind, name))]:
        raise Refusal("lacks", ", ".join(missing))

    run("systemctl", "disable", "--now", *found["units"], timeout=None)
    engine.stop()
    if isinstance(engine, MariaDB):
        engine.set_retired(False)
    checks.take_settings(source["port"], source["shared"])
    members = {**source["members"], request["node"]: [request["address"], free_number(source["members"])]}
    node.history.save(generations=[], wasPrimary=False, isIncomplete=True)
    node.settings.save(**{**found, "port": source["port"]}, **access_settings(members, source["password"], None),
                       engine=node.kind, node=request["node"], network=request["network"], clients=source["clients"],
                       listened=engine.listened(), logLimitBytes=free // 4,
                       **{key: source[key] for key in CHOICES if key in source})
    node.engine.install()
    confine(node)
    return {}


def follow(node: Node, request: Json) -> Json:
    """`addresses`: of all nodes of the cluster in the replication network; None: the node has none there."""
    if not node.settings:
        return {}
    addresses = request["addresses"]
    set_members(node, {name: [addresses.get(name) or address, number]
                       for name, (address, number) in members_of(node.settings).items()
                       if name in addresses}, node.settings.get("salt"))
    node.settings.save(network=request["network"])
    confine(node)
    return {}


def disconnect(node: Node) -> None:
    """Leaves a stopped, read-only database."""
    abandon_copy(node)
    node.engine.set_retired(True)
    node.engine.uninstall()


def reopen(engine: PostgreSQL | MariaDB, may_be_damaged: bool) -> None:
    """Makes a disconnected database writable, and drops the account."""
    engine.set_retired(False)
    if engine.pid():
        return
    try:
        engine.launch_unreachable()
        engine.drop_account()
    except Failure:
        if not may_be_damaged:
            raise
    finally:
        engine.stop()
    # Removes the logs that `disconnect` had to keep for a long crash recovery.
    engine.uninstall()


def forget(node: Node) -> None:
    end_confinement(node)
    for name in (f"understudy-{node.kind}", f"readable-{node.kind}"):
        succeeds(lambda name=name: run("attrd_updater", "--delete", "--name", name))
    for record in (record_of(node.kind), node.report, node.memory, node.settings, node.history):
        record.delete()


def release(node: Node, _request: Json) -> Json:
    """The database is deleted, or its cluster destroyed: the data stays, writable."""
    if node.settings:
        disconnect(node)
        reopen(node.engine, bool(node.history.get("isIncomplete")))
    else:
        kind = ENGINES[node.kind]
        for engine in map(kind, filter(None, map(kind.find, kind.instances()))):
            if engine.is_retired():
                # With a node's name, the engine uses the agent's account.
                reopen(kind({**engine.settings, "node": node.name}), False)
    forget(node)
    return {}


def withdraw(node: Node, _request: Json) -> Json:
    """Cancels a node's first copy. It gets its former database back, and the primary drops it from the members."""
    if node.settings and not node.history["generations"]:
        node.cancel_background()
        node = Node(node.kind)
    # The copy may have ended just now, and then it stays.
    if node.settings and not node.history["generations"]:
        disconnect(node)
        reopen(node.engine, True)
        for record in (record_of(node.kind), node.report, node.settings, node.history):
            record.delete()
    return {}


def catch_up(node: Node, request: Json) -> Json:
    """The database was deleted while this node was off."""
    if node.memory:
        raise Refusal("left-over")
    # An interrupted set-up has no resource either. The next set-up rolls it back.
    return {} if node.history.get("generations") == [0] else release(node, request)


def retire(node: Node, _request: Json) -> Json:
    """The node leaves a cluster in which the database may go on: the data stays, read-only."""
    if node.settings:
        disconnect(node)
    forget(node)
    return {}


def erase(node: Node, request: Json) -> Json:
    """Leaves an empty database. What the node had before it got its copy (`FOLDER.original-TIME`) stays."""
    if node.history.get("generations"):
        data = node.engine.data
        node.cancel_background()
        node.engine.stop()
        kept = [each for end in ("previous*", "diverged-*", "rewound*") for each in data.parent.glob(f"{data.name}.{end}")]
        for folder in [data, *kept]:
            node.engine.delete(folder)
        node.engine.uninstall()
        node.engine.make_empty()
    elif node.settings:
        release(node, request)
    forget(node)
    return {}


REQUESTS = {"describe": describe, "enrol": enrol, "follow": follow, "release": release, "catch-up": catch_up,
            "retire": retire, "erase": erase, "withdraw": withdraw}
