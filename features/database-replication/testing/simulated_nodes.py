"""The resource agent's decisions, on nodes with a simulated Pacemaker and database. Usage: simulated_nodes.py SCENARIO"""
import json
import os
import shutil
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from unittest.mock import MagicMock, call

import database_actions
import database_clients
import database_host
import database_lifecycle
import database_mariadb
import database_node
import database_primary
import database_rejoin
from database_decisions import Stream
from database_node import Node

ADDRESSES = {"alpha": "10.0.0.1", "bravo": "10.0.0.2", "charlie": "10.0.0.3", "delta": "10.0.0.4"}
PASSWORD = "0" * 32
root = tempfile.TemporaryDirectory()
announcements: dict[str, str] = {}
cluster: list[str] = []
engines: dict[str, MagicMock] = {}


def pacemaker(program: str, *arguments: str) -> str:
    if program == "crm_mon":
        nodes = "".join(f'<node name="{name}" type="member" online="{str(name in announcements).lower()}" '
                        'unclean="false" pending="false"/>' for name in cluster)
        return (f'<r><summary><current_dc with_quorum="true"/><cluster_options stonith-enabled="true"/></summary>'
                f"<nodes>{nodes}</nodes></r>")
    if "--private" in arguments:
        announcements[os.environ["OCF_RESKEY_CRM_meta_on_node"]] = arguments[-1]
    return "".join(f'host="{name}" value="{value}"\n' for name, value in announcements.items())


database_node.run = database_lifecycle.run = pacemaker
database_host.write = database_node.write = database_mariadb.write = lambda path, text: path.write_text(text)
database_node.spawn = lambda *_arguments: 0
database_clients.tcp_sockets = lambda _states: []
database_actions.review = lambda *_arguments: []
database_node.ENGINES["postgresql"] = lambda settings: engines[settings["node"]]


def on(name: str) -> Node:
    os.environ.update(OCF_RESKEY_CRM_meta_on_node=name, OCF_RESOURCE_INSTANCE="Shop")
    database_node.KEPT = Path(root.name, name, "kept")
    database_node.RUNTIME = Path(root.name, name, "run")
    for folder in (database_node.KEPT, database_node.RUNTIME):
        folder.mkdir(parents=True, exist_ok=True)
    return Node("postgresql")


def said(name: str) -> dict:
    return json.loads(bytes.fromhex(announcements[name]))


def set_up(*names: str) -> None:
    """With the records as the first release of the feature wrote them. alpha becomes the primary."""
    cluster.extend(names)
    for name in names:
        engine = engines[name] = MagicMock(MAX_COPIES=16, data=Path(root.name, name))
        engine.status.return_value = {"isPrimary": False, "streams": True, "position": 1}
        engine.standbys.side_effect = lambda _position, peers: dict.fromkeys(peers, Stream(1, 1, True))
        engine.lineage.return_value = engine.latest.return_value = {"id": "1", "marks": {"1@0": 1}}
        engine.log_time.return_value, engine.has_crashed.return_value = 1, False
        node = on(name)
        node.settings.save(node=name, nodes={each: ADDRESSES[each] for each in names}, password=PASSWORD,
                           version="15", port=5432)
        node.history.save(generations=[0], wasPrimary=name == "alpha")
    monitor(*names, *names)
    database_actions.promote(on("alpha"))
    engines["alpha"].status.return_value = {"isPrimary": True, "streams": False, "position": 1}
    for name in names[1:]:
        on(name).history.save(generations=on("alpha").history["generations"])
    monitor(*names * 4)


def monitor(*names: str, is_paused: bool = False) -> None:
    for name in names:
        node = on(name)
        node.memory.save(retryAt=0)
        database_actions.monitor(node, is_paused) if node.settings else database_actions.without_copy(node, "monitor")


def evict(name: str, heard_by: list[str]) -> None:
    cluster.remove(name)
    announcements.pop(name, None)
    for each in heard_by:
        request = {"network": "private", "addresses": {node: ADDRESSES[node] for node in cluster}}
        database_actions.REQUESTS["follow"](on(each), request)


def cut_power() -> None:
    announcements.clear()
    for name, engine in engines.items():
        on(name).memory.delete()
        engine.status.return_value = {"isPrimary": False, "streams": False, "position": 1}


def awaited() -> list[str]:
    return engines["alpha"].wait_for.call_args.args[0]


def password_of(name: str) -> str:
    return on(name).settings["password"]


def power_cut_after_eviction() -> None:
    set_up("alpha", "bravo", "charlie")
    evict("bravo", ["alpha", "charlie"])
    assert on("alpha").settings["numbers"] == {"alpha": 0, "charlie": 2}
    cut_power()
    monitor("alpha")
    assert not said("alpha")["eligible"]
    monitor("charlie", "alpha")
    assert said("alpha")["eligible"] and not said("charlie")["eligible"]


def password_after_eviction() -> None:
    set_up("alpha", "bravo", "charlie", "delta")
    del announcements["bravo"]
    evict("delta", ["alpha", "charlie"])
    monitor("alpha", "charlie")
    assert password_of("alpha") == password_of("charlie") != PASSWORD == password_of("bravo")
    monitor("bravo")
    assert password_of("bravo") == password_of("alpha") and "delta" not in on("bravo").peers
    assert not any(secret in json.dumps(said(name)) for name in announcements for secret in (PASSWORD, password_of("alpha")))


def password_with_old_agent() -> None:
    set_up("alpha", "bravo", "charlie")
    announcements["bravo"] = json.dumps({key: value for key, value in said("bravo").items() if key != "hasCopy"}).encode().hex()
    evict("charlie", ["alpha"])
    monitor("alpha")
    assert password_of("alpha") == PASSWORD
    monitor("bravo", "alpha", "bravo")
    assert password_of("alpha") == password_of("bravo") != PASSWORD


def replaced_server() -> None:
    set_up("alpha", "bravo")
    on("bravo").settings.delete()
    on("bravo").history.delete()
    cut_power()
    monitor("bravo", "alpha")
    database_actions.promote(on("alpha"))
    assert awaited() == []


def unknown_successor() -> None:
    set_up("alpha", "bravo")
    cut_power()
    cluster.extend(["charlie", "delta"])
    evict("bravo", ["alpha"])
    monitor("delta", "alpha")
    assert not said("alpha")["eligible"]
    monitor("charlie", "alpha")
    assert said("alpha")["eligible"]


def second_primary() -> None:
    set_up("alpha", "bravo")
    database_primary.DEMOTION_SECONDS = 0
    with suppress(database_host.Failure):
        database_actions.promote(on("bravo"))
    engines["bravo"].promote.assert_not_called()
    del announcements["alpha"]
    database_actions.promote(on("bravo"))
    engines["bravo"].promote.assert_called_once()


def leaving_node() -> None:
    set_up("alpha", "bravo")
    engines["alpha"].reset_mock()
    database_actions.REQUESTS["retire"](on("alpha"), {})
    assert engines["alpha"].mock_calls == [call.stop(), call.settle_folder(), call.set_retired(True), call.uninstall()]


def crashed_mariadb(arguments: list[str]) -> None:
    """The request, and the start at which the crash recovery ends: 0 for a clean stop, 9 for never."""
    request, needed = arguments[0], int(arguments[1])
    set_up("alpha", "bravo")
    for name in ("OPTIONS", "RETIRED", "LOGIN", "AGENT_LOGIN", "CERTIFICATE"):
        setattr(database_mariadb, name, Path(root.name, name))
    options, log = database_mariadb.OPTIONS, Path(root.name, "data", "understudy-bin.000010")
    log.parent.mkdir()
    engine = engines["alpha"] = database_mariadb.MariaDB({**on("alpha").settings, "data": log.parent})
    engine.install()
    # The flag of an earlier crash is never cleared.
    log.with_suffix(".000009").write_bytes(bytes(21) + b"\1")
    log.write_bytes(bytes(21) + bytes([needed > 0]))

    def launch(*_options: str, **_limit: float) -> None:
        if engine.launch.call_count <= needed:
            assert log.exists() and "log_bin" in options.read_text(), "Found 1 prepared transactions"
            if engine.launch.call_count < needed:
                raise database_host.Failure("MariaDB does not start")
            log.write_bytes(bytes(22))

    engine.launch, engine.pid = MagicMock(side_effect=launch), lambda: None
    engine.drop_account = engine.make_empty = lambda: None
    database_actions.REQUESTS[request](on("alpha"), {})
    assert not on("alpha").settings and not database_mariadb.LOGIN.exists()
    assert engine.launch.call_count == {"erase": 0, "retire": min(needed, 1), "release": 2}[request]
    assert log.exists() == options.exists() == (request == "retire" and needed == 9)
    assert not options.exists() or "log_bin" in options.read_text() and "bind_address" not in options.read_text()


def lose_primary_in_rejoin(arguments: list[str]) -> None:
    """What the rewind finds, the step in which the primary dies, and whether bravo can be promoted then."""
    finding, step, outcome = arguments
    set_up("alpha", "bravo")
    engine, failure = engines["bravo"], database_host.Failure("no answer")
    engine.data = Path(root.name, "bravo", "data")
    engine.has_data.return_value, engine.copied_bytes.return_value = True, 0
    engine.delete.side_effect = lambda folder: shutil.rmtree(folder, ignore_errors=True)
    if finding != "behind":
        on("bravo").history.save(generations=[0], wasPrimary=True, commitsWaited=True)
        engine.lineage.side_effect = lambda node=None: {"id": "1", "marks": {"1@0": 1 if node else 2}}

    def fill(text: str) -> None:
        engine.data.mkdir()
        (engine.data / "rows").write_text(text)

    def copy_half(*_arguments: object) -> None:
        fill("half")
        raise failure

    fill("whole")
    needs_copy = database_host.NeedsCopy("the log is gone")
    engine.prepare_rewind.side_effect = needs_copy if finding == "diverged" else None
    engine.rewind.side_effect = failure if finding == "broken" else None
    engine.follow.side_effect, engine.copy.side_effect = failure if step == "follow" else needs_copy, copy_half
    engine.check_copy.side_effect = failure if step == "follow" else lambda *_arguments: 1
    if finding == "first":
        on("bravo").history.save(generations=[], isIncomplete=True)
    on("bravo").announce(eligible=False)
    for _attempt in range(2 if step == "copy" else 1):
        database_rejoin.rejoin(on("bravo"), False)
    del announcements["alpha"]
    engine.status.return_value = {"isPrimary": False, "streams": False, "position": 1}
    monitor("bravo")
    assert not said("bravo")["eligible"]
    offered = on("bravo").report["keptIn"]
    try:
        answer = database_actions.REQUESTS["force"](on("bravo"), {})
    except database_host.Refusal as refusal:
        answer = refusal.answer
    if outcome == "refused":
        assert answer["fault"] == "unusable" and not said("bravo")["eligible"] and not offered
        return
    assert answer == {} and (engine.data / "rows").read_text() == "whole"
    assert bool(offered) == engine.start.called == (step == "copy") and not on("bravo").history.get("isCopying")
    monitor("bravo")
    database_actions.promote(on("bravo"))
    engine.promote.assert_called_once()


def killed_at_renaming() -> None:
    """The record is the same just before the folder is set aside, and just after it has come back."""
    set_up("alpha", "bravo")
    engine = engines["bravo"]
    engine.data = Path(root.name, "bravo", "data")
    (engine.data / "rows").mkdir(parents=True)
    engine.delete.side_effect = lambda folder: shutil.rmtree(folder, ignore_errors=True)
    engine.check_copy.return_value, engine.copy.side_effect = 1, database_host.Failure("no answer")
    on("bravo").history.save(generations=[], isIncomplete=True, isCopying=True, isMoving=True, keptIn=f"{engine.data}.original")
    database_rejoin.rejoin(on("bravo"))
    assert Path(on("bravo").history["keptIn"], "rows").exists()


def crashed_primary(arguments: list[str]) -> None:
    """Only the database's process dies. The standby `takes-over`, is `lost` before its promotion, or was `ungranted`."""
    set_up("alpha", "bravo")
    database_actions.record_of = MagicMock()
    engine = engines["alpha"]
    engine.pid.return_value, engine.is_ready.return_value, engine.has_crashed.return_value = None, False, True
    if arguments == ["ungranted"]:
        on("bravo").announce(eligible=False)
        database_actions.demote(on("alpha"))
        engine.start.assert_called_once()
        return
    for action in (database_actions.demote, database_actions.stop, database_actions.start):
        action(on("alpha"))
        assert not engine.start.called and not said("alpha")["eligible"]
    assert database_actions.monitor(on("alpha")) == 0 and not said("alpha")["eligible"]
    if arguments == ["lost"]:
        del announcements["bravo"]
        assert database_actions.monitor(on("alpha")) == 7
        database_actions.start(on("alpha"))
    else:
        database_actions.promote(on("bravo"))
        engine.status.return_value = {"isPrimary": False, "streams": True, "position": 1}
        database_rejoin.rejoin(on("alpha"))
    engine.start.assert_called_once()
    assert not said("alpha")["eligible"]


def maintenance(paused: list[str]) -> None:
    set_up("alpha", "bravo")
    assert awaited() == ["bravo"] and said("bravo")["eligible"]
    for name in ["alpha", "bravo"] * 4:
        monitor(name, is_paused=name in paused)
    assert awaited() == [] and not said("bravo")["eligible"]
    monitor(*["alpha", "bravo"] * 4)
    assert awaited() == ["bravo"] and said("bravo")["eligible"]


globals()[sys.argv[1]](*([sys.argv[2:]] if sys.argv[2:] else []))
