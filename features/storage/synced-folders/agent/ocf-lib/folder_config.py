"""A synchronised folder as this node's CIB describes it."""
from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Iterable
from typing import Any
from xml.etree import ElementTree

from understudy.commands import Failure

CIB = "/var/lib/pacemaker/cib/cib.xml"
RECORDS = "/var/lib/understudy/folders"
# Unison's names for the version that lost a conflict, and for a file in transfer.
CONFLICT_NAME = "* (conflict*_on_20*)*"
TEMPORARY_NAME = ".unison.*"


class Folder:
    def __init__(self, folder_id: str, left_out: Iterable[str] = ()) -> None:
        values = parameters_of(folder_id)
        self.directory = values["directory"]
        self.has_named_owners = values.get("owners") != "numbers"
        self.records = f"{RECORDS}/{folder_id}"
        # Out of the reach of Unison's server.
        self.local = make_beside(self.records, "local")
        self.kept = f"{self.local}/kept"
        self.conflicts = f"/var/lib/understudy/conflicts/{folder_id}"
        self.patterns = [*filter(None, values.get("excludes", "").split(",")), CONFLICT_NAME]
        self._excluded = compile_patterns([*self.patterns, TEMPORARY_NAME])
        self._ignored = compile_patterns([*{*self.patterns, *left_out}, f"{TEMPORARY_NAME}.unison.tmp"])

    def excludes(self, path: str) -> bool:
        return path != "" and self._excluded.fullmatch(path) is not None

    def ignores(self, path: str) -> bool:
        """Narrower than `excludes`: Unison copies a name that only begins like those of its temporary files."""
        return self._ignored.fullmatch(path) is not None

    def load(self, name: str) -> Any:
        try:
            with open(f"{self.local}/{name}.json") as file:
                return json.load(file)
        except FileNotFoundError:
            return None

    def save(self, name: str, value: object) -> None:
        temporary = f"{self.local}/{name}.{os.getpid()}"
        with open(temporary, "w") as file:
            json.dump(value, file)
            file.flush()
            os.fsync(file)
        os.replace(temporary, f"{self.local}/{name}.json")


def parameters_of(folder_id: str) -> dict[str, str]:
    for primitive in ElementTree.parse(CIB).iterfind("configuration/resources//primitive[@type='synced-folder']"):
        pairs = primitive.iterfind("instance_attributes/nvpair")
        values = {pair.get("name", ""): pair.get("value", "") for pair in pairs}
        if values.get("folder_id") == folder_id and values.get("directory"):
            return values
    raise Failure("the cluster does not synchronise this folder")


def expression_of(pattern: str) -> str:
    """The same as `excludeExpression` in compiler/paths.ts."""
    name = pattern.rstrip("/")
    expression = "[^/]*".join(map(re.escape, re.split(r"\*+", re.sub(r"^\.?/+", "", name))))
    return expression if "/" in name else f"(.*/)?{expression}"


def compile_patterns(patterns: list[str]) -> re.Pattern[str]:
    return re.compile(f"({'|'.join(map(expression_of, patterns))})(/.*)?", re.DOTALL)


def make_beside(records: str, suffix: str) -> str:
    path = f"{records}-{suffix}"
    os.makedirs(path, 0o700, exist_ok=True)
    # The agent may forget the folder while a peer connects. It removes the records first.
    if not os.path.isdir(records):
        shutil.rmtree(path, ignore_errors=True)
        raise Failure("this node no longer synchronises this folder")
    return path
