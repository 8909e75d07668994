"""Requests that give this node a copy, follow the cluster's nodes, and end the replication."""
import shutil

from database_host import Failure, Json, is_port_taken, refusal, run, succeeds
from database_mariadb import MariaDB
from database_members import access_settings, free_number, members_of, seed_of, set_members
from database_node import ENGINES, Node
from database_postgresql import PostgreSQL
from database_standby import ROOM_FACTOR, abandon_copy, cancel_rejoin
from database_watch import record_of


def describe(node: Node, _request: Json) -> Json:
    """On the primary: what a new standby needs."""
    if not node.settings or node.own.get("role") != "primary":
        return refusal("not-primary")
    return {**{key: node.settings[key] for key in ("version", "port", "clients")},
            "members": members_of(node.settings), "password": seed_of(node.settings),
            "bytes": node.engine.size(None), "shared": node.engine.shared_settings()}


def enrol(node: Node, request: Json) -> Json:
    """Checks first. The monitor then asks the primary for admission, and starts the copy."""
    source = request["source"]
    if node.settings:
        return refusal("has-copy")
    if not (found := ENGINES[node.kind].find()):
        return refusal("not-installed")
    engine = ENGINES[node.kind](found)
    if found["version"] != source["version"]:
        return refusal("other-version", source["version"])
    if engine.data.is_mount() or engine.data.is_symlink():
        return refusal("layout", engine.data)
    if is_port_taken(source["port"], engine.pid()):
        return refusal("port-taken", source["port"])
    free = shutil.disk_usage(engine.data.parent).free
    if free < source["bytes"] * ROOM_FACTOR:
        return refusal("too-small", int(source["bytes"] * ROOM_FACTOR) >> 20)
    if names := engine.differences(source["port"], source["shared"]):
        return refusal("other-settings", ", ".join(names))

    run("systemctl", "disable", "--now", *found["units"], timeout=None)
    engine.stop()
    engine.take_settings(source["port"], source["shared"])
    members = {**source["members"], request["node"]: [request["address"], free_number(source["members"])]}
    node.history.save(generations=[], wasPrimary=False, isIncomplete=True)
    node.settings.save(**{**found, "port": source["port"]}, **access_settings(members, source["password"], None),
                       engine=node.kind, node=request["node"], network=request["network"], clients=source["clients"],
                       logLimitBytes=free // 4)
    node.engine.install()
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
    for name in (f"understudy-{node.kind}", f"readable-{node.kind}"):
        succeeds(lambda name=name: run("attrd_updater", "--delete", "--name", name))
    for record in (record_of(node.kind), node.report, node.memory, node.settings, node.history):
        record.delete()


def release(node: Node, _request: Json) -> Json:
    """The database is deleted, or its cluster destroyed: the data stays, writable."""
    if node.settings:
        disconnect(node)
        reopen(node.engine, bool(node.history.get("isIncomplete")))
    elif (found := ENGINES[node.kind].find()) and (engine := ENGINES[node.kind](found)).is_retired():
        reopen(engine, False)
    forget(node)
    return {}


def catch_up(node: Node, request: Json) -> Json:
    """The database was deleted while this node was off."""
    if node.memory:
        return refusal("left-over")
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
        cancel_rejoin(node)
        node.engine.stop()
        for folder in [data, *data.parent.glob(f"{data.name}.previous"), *data.parent.glob(f"{data.name}.diverged-*")]:
            if folder.exists():
                shutil.rmtree(folder)
        node.engine.uninstall()
        node.engine.make_empty()
    elif node.settings:
        release(node, request)
    forget(node)
    return {}


REQUESTS = {"describe": describe, "enrol": enrol, "follow": follow, "release": release, "catch-up": catch_up,
            "retire": retire, "erase": erase}
