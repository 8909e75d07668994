"""A farm's settings on this node, its runtime files, and commands."""
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from farm_running import folder_name_of
from understudy import commands
from understudy.commands import Failure

Json = dict[str, Any]
DEFAULT_WEIGHT = 50


@dataclass
class Settings:
    node: str
    ip: str
    mechanism: str
    subnet: str
    servers: list[Json]
    rules: list[Json]
    check: Json
    # Its name in Pacemaker.
    resource: str = ""

    @property
    def own(self) -> Json:
        for server in self.servers:
            if server["node"] == self.node:
                return server
        raise Failure(f"{self.node} is not a server of this farm")


def folder_of(ip: str) -> Path:
    return Path(folder_name_of(ip))


def load_settings(ip: str) -> Settings:
    return Settings(**json.loads((folder_of(ip) / "settings.json").read_text()))


def weight_of(rule: Json, node: str) -> int:
    return int(rule["weights"].get(node, DEFAULT_WEIGHT))


def ports_of(rule: Json) -> range:
    return range(rule["from"], rule["to"] + 1)


def range_text(rule: Json) -> str:
    return f"{rule['from']:d}" if rule["from"] == rule["to"] else f"{rule['from']:d}-{rule['to']:d}"


def replace_file(path: Path, text: str) -> None:
    new = path.with_suffix(".new")
    new.write_text(text)
    new.replace(path)


def run(*argv: str, text: str = "", may_fail: bool = False) -> str:
    """Waits long enough for a unit that lets its connections end."""
    return commands.run(*argv, text=text, may_fail=may_fail, timeout=50)
