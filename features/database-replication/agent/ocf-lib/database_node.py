"""One node's copy of a database: its records, and the announcements that the nodes exchange through Pacemaker."""
import json
import os
import re
from functools import cached_property
from pathlib import Path
from xml.etree import ElementTree

from database_host import Failure, Json, Record, run
from database_mariadb import MariaDB
from database_postgresql import PostgreSQL

ENGINES = {"postgresql": PostgreSQL, "mariadb": MariaDB}
KEPT = Path("/var/lib/understudy-databases")
RUNTIME = Path("/run/understudy-databases")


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
        self.name: str = self.settings.get("node") or os.environ.get("OCF_RESKEY_CRM_meta_on_node", "")

    @property
    def peers(self) -> list[str]:
        """The other nodes that have a copy."""
        return [node for node in self.settings.get("nodes", {}) if node != self.name]

    @cached_property
    def engine(self) -> PostgreSQL | MariaDB:
        return ENGINES[self.kind](self.settings)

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
    def primary(self) -> str | None:
        """Another node that is the primary. It may have got its copy while this node was off."""
        return next((node for node, said in self.announced.items()
                     if node != self.name and said.get("role") == "primary"), None)

    def announce(self, **changes: object) -> None:
        old = self.own
        new = {"eligible": False, **old, **changes, "hasCopy": bool(self.settings),
               "generations": self.history.get("generations", []),
               **{key: self.history.get(key) for key in ("wasPrimary", "isIncomplete")}}
        if new == old:
            return
        run("attrd_updater", "--private", "--name", f"understudy-{self.kind}", "--update", json.dumps(new).encode().hex())
        self.announced[self.name] = new
        if any(new.get(key) != old.get(key) for key in ("eligible", "role", "session")):
            self.set_scores()

    def set_scores(self) -> None:
        can_serve = self.own["eligible"] and self.own["role"] != "stopped"
        resource = os.environ["OCF_RESOURCE_INSTANCE"].split(":")[0]
        run("attrd_updater", "--name", f"master-{resource}", f"--update={1000 if can_serve else '-INFINITY'}")
        run("attrd_updater", "--name", f"readable-{self.kind}", "--update", self.own["role"] if can_serve else "no")

    @cached_property
    def cluster(self) -> ElementTree.Element:
        return ElementTree.fromstring(run("crm_mon", "--output-as=xml"))

    @property
    def cluster_nodes(self) -> set[str]:
        return {node.attrib["name"] for node in self.cluster.findall("nodes/node[@type='member']")}

    @property
    def is_in_maintenance(self) -> bool:
        """Whether Pacemaker leaves this node's instance alone: by maintenance of the cluster, the node or the resource."""
        resource = os.environ["OCF_RESOURCE_INSTANCE"].split(":")[0]
        return any(self.cluster.find(path) is not None for path in (
            "summary/cluster_options[@maintenance-mode='true']",
            f"nodes/node[@name='{self.name}'][@maintenance='true']",
            f"resources//resource[@id='{resource}'][@managed='false']/node[@name='{self.name}']"))

    @cached_property
    def safely_off(self) -> set[str]:
        """Peers that were fenced, left in order or were evicted. Without fencing, a silent peer may still run."""
        status = self.cluster
        if (status.find("summary/current_dc[@with_quorum='true']") is None
                or status.find("summary/cluster_options[@stonith-enabled='true']") is None):
            return set()
        return set(self.peers) - {node.get("name") for node in status.findall("nodes/node")
                                  if "true" in (node.get("online"), node.get("unclean"), node.get("pending"))}
