"""MariaDB's option files. Its own tools print the values, but not where they are set."""
from __future__ import annotations

import re
from pathlib import Path
from typing import Iterator

from database_hazards import Entry
from database_layouts import MARIADB

OPTIONS = Path(MARIADB.included.format("understudy"))
MAIN = MARIADB.main
FIXED = {
    "bind_address": "*", "log_bin": "understudy-bin", "relay_log": "understudy-relay", "log_slave_updates": "1",
    "binlog_format": "ROW", "expire_logs_days": "7", "gtid_strict_mode": "1", "sync_binlog": "1",
    "innodb_flush_log_at_trx_commit": "1", "read_only": "1", "skip_slave_start": "1", "slave_net_timeout": "10",
    # MariaDB must never stop waiting by itself.
    "rpl_semi_sync_master_wait_point": "AFTER_SYNC", "rpl_semi_sync_master_timeout": str(2**32 - 1),
    "rpl_semi_sync_slave_kill_conn_timeout": "1",
}
INCLUDE_DEPTH = 10


def read_options(version: str) -> list[Entry]:
    """In the server's order. Before the set-up, the options that it will write stand in their place."""
    groups = rf"(mysqld|mariadbd?)(-{re.escape(version)})?|server|client-server|galera"
    return [entry for file in dict.fromkeys([Path("/etc/my.cnf"), MAIN]) for entry in read_file(file, groups, INCLUDE_DEPTH)]


def read_file(file: Path, groups: str, depth: int) -> Iterator[Entry]:
    if file == OPTIONS and not file.exists():
        yield from (Entry(name, value, str(file), 0) for name, value in FIXED.items())
    if depth == 0 or not file.is_file():
        return
    group = ""
    for number, line in enumerate(map(str.strip, file.read_text(errors="replace").split("\n")), 1):
        if found := re.fullmatch(r"!include(dir)?\s+(.+)", line):
            path = Path(found[2])
            files = {*path.glob("*.cnf"), *([OPTIONS] if path == OPTIONS.parent else [])} if found[1] else {path}
            for each in sorted(files):
                yield from read_file(each, groups, depth - 1)
        elif found := re.match(r"\[(.+?)\]", line):
            group = found[1].strip().lower()
        elif re.fullmatch(groups, group) and (found := re.match(r"(?:loose[-_])?(\w[\w-]*)\s*(?:=([^#]*))?", line)):
            name = found[1].replace("-", "_").lower()
            yield Entry(name, "1" if found[2] is None else found[2].strip().strip("\"'"), str(file), number)
            if found[2] is None and (negated := re.fullmatch(r"(?:skip|disable)_(.+)", name)):
                yield Entry(negated[1], "0", str(file), number)
