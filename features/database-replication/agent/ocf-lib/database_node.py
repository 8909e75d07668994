"""One node's copy of a database: its records, and the announcements that the nodes exchange through Pacemaker."""
from __future__ import annotations

import json
import os
import re
import signal
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from xml.etree import ElementTree

from database_host import RUNTIME, START_SECONDS, Json, Record, live_pid, spawn, wait_until, write
from database_mariadb import MariaDB
from database_mariadb_checks import MariaDBChecks
from database_postgresql import PostgreSQL
from database_postgresql_checks import PostgreSQLChecks
from understudy import ocf, peers
from understudy.commands import Failure, run

ENGINES: dict[str, type[PostgreSQL | MariaDB]] = {"postgresql": PostgreSQL, "mariadb": MariaDB}
KEPT = Path("/var/lib/understudy-databases")
PID_FILES = {"rejoin": "pid", "survey": "survey.pid", "send-copy": "send.pid", "reset-clients": "reset.pid"}


def checks_of(engine: PostgreSQL | MariaDB) -> PostgreSQLChecks | MariaDBChecks:
    return MariaDBChecks(engine) if isinstance(engine, MariaDB) else PostgreSQLChecks(engine)


class Node:
    def __init__(self, kind: str) -> None:
        self.kind = kind
        # Missing: this node has no copy.
        self.settings = Record(KEPT / f"{kind}.json")
        # Where the data comes from: `generations` (one per promotion, the newest last), `wasPrimary`, `isIncomplete`.
        self.history = Record(KEPT / f"{kind}.history.json")
        # Exists while the resource is started.
        self.memory = Record(RUNTIME / f"{kind}.memory.json")
        self.report = Record(RUNTIME / f"{kind}.json")
        self.survey = Record(RUNTIME / f"{kind}.survey.json")
        # Of a running copy: what it is to bring, and how much has arrived.
        self.progress = Record(RUNTIME / f"{kind}.progress.json")
        self.measured = Record(RUNTIME / f"{kind}.measured.json")
        self.name: str = self.settings.get("node") or ocf.parameter("CRM_meta_on_node")

    @property
    def peers(self) -> list[str]:
        """The other nodes that have a copy."""
        return [node for node in self.settings.get("nodes", {}) if node != self.name]

    @cached_property
    def engine(self) -> PostgreSQL | MariaDB:
        return ENGINES[self.kind](self.settings)

    @cached_property
    def checks(self) -> PostgreSQLChecks | MariaDBChecks:
        return checks_of(self.engine)

    def pid_of(self, work: str) -> int | None:
        return live_pid(RUNTIME / f"{self.kind}.{PID_FILES[work]}", work)

    def spawn(self, work: str, variant: str = "") -> None:
        """Starts work in the background, unless it is running."""
        if not self.pid_of(work):
            pid = spawn(work + variant, self.memory.get("startSeconds", START_SECONDS))
            write(RUNTIME / f"{self.kind}.{PID_FILES[work]}", str(pid))

    def cancel_background(self) -> None:
        for pid in filter(None, map(self.pid_of, PID_FILES)):
            with suppress(ProcessLookupError):
                os.killpg(pid, signal.SIGKILL)
        wait_until(lambda: not any(map(self.pid_of, PID_FILES)), 5, is_urgent=True)
        for record in (self.survey, self.progress, self.measured):
            record.delete()

    @cached_property
    def announced(self) -> dict[str, Json]:
        """By node. Pacemaker forgets the announcement of a node that leaves the cluster."""
        try:
            text = run("attrd_updater", "--query", "--all", "--name", f"understudy-{self.kind}")
        except Failure as failure:
            if not re.search("not exist|No such", str(failure)):
                raise
            text = ""
        return {node: json.loads(bytes.fromhex(value)) for node, value in re.findall(r'host="(.+?)" value="(\w+)"', text)}

    @property
    def own(self) -> Json:
        return self.announced.get(self.name, {})

    @property
    def others(self) -> dict[str, Json]:
        return {name: said for name, said in self.announced.items() if name != self.name}

    @property
    def primary(self) -> str | None:
        """Another node that is the primary. It may have got its copy while this node was off."""
        return next((node for node, said in self.others.items() if said.get("role") == "primary"), None)

    def announce(self, **changes: object) -> None:
        old = self.own
        new: Json = {"eligible": False, **old, **changes, "hasCopy": bool(self.settings),
               "generations": self.history.get("generations", []),
               **{key: self.history.get(key) for key in ("wasPrimary", "isIncomplete", "lineage")}}
        if new == old:
            return
        run("attrd_updater", "--private", "--name", f"understudy-{self.kind}", "--update", json.dumps(new).encode().hex())
        self.announced[self.name] = new
        if any(new.get(key) != old.get(key) for key in ("eligible", "role", "session", "isOutranked", "isStale")):
            self.set_scores()

    def set_scores(self) -> None:
        can_serve = self.own["eligible"] and self.own["role"] != "stopped"
        score = (1 if self.own.get("isOutranked") else 1000) if can_serve else "-INFINITY"
        run("attrd_updater", "--name", f"master-{ocf.resource_name()}", f"--update={score}")
        is_readable = can_serve and not self.own.get("isStale")
        run("attrd_updater", "--name", f"readable-{self.kind}", "--update", self.own["role"] if is_readable else "no")

    @cached_property
    def cluster(self) -> ElementTree.Element:
        return ElementTree.fromstring(run("crm_mon", "--output-as=xml"))

    @property
    def cluster_nodes(self) -> set[str]:
        return set(peers.members(self.cluster))

    @property
    def is_in_maintenance(self) -> bool:
        """Whether Pacemaker leaves this node's instance alone: by maintenance of the cluster, the node or the resource."""
        resource = ocf.resource_name()
        return any(self.cluster.find(path) is not None for path in (
            "summary/cluster_options[@maintenance-mode='true']",
            f"nodes/node[@name='{self.name}'][@maintenance='true']",
            f"resources//resource[@id='{resource}'][@managed='false']/node[@name='{self.name}']"))

    @cached_property
    def safely_off(self) -> set[str]:
        return peers.certainly_off(self.cluster, self.peers)
