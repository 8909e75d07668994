"""The PostgreSQL instances of a system with RPMs. Each has a systemd unit, which names its folder."""
from __future__ import annotations

import re
import shlex
from contextlib import suppress
from functools import cache
from pathlib import Path

from database_host import Json, is_blank, read
from database_layouts import FAMILY, RPM_HOME, postgresql_layout
from understudy.commands import Failure, run

UNIT_FOLDERS = (Path("/usr/lib/systemd/system"), Path("/etc/systemd/system"))
DEFAULT_SERVER = Path("/usr/bin/postgres")


def variables_of(properties: str) -> dict[str, str]:
    """From the output of `systemctl show`. The files override `Environment`."""
    words = shlex.split("".join(re.findall(r"(?m)^Environment=(.*)$", properties)))
    for file in re.findall(r"(?m)^EnvironmentFiles=(.*) \(ignore_errors=", properties):
        with suppress(FileNotFoundError):
            words += [" ".join(shlex.split(line)) for line in re.findall(r"(?m)^\w+=.*", read(Path(file)))]
    return {found[1]: found[2] for word in words if (found := re.fullmatch(r"(?a)([A-Za-z_]\w*)=(.*)", word))}


def instance_of(unit: str) -> Json | None:
    properties = run("systemctl", "show", "--property=Environment,EnvironmentFiles,ExecStart", f"{unit}.service")
    command = "".join(re.findall(r"(?m)^ExecStart=.*?argv\[\]=(.*?) ;", properties))
    if not re.match(r"\S*/(postgres|postmaster|postgresql-script) ", command):
        return None
    try:
        variables = variables_of(properties)
    except ValueError as error:
        raise Failure(f"the environment of {unit}.service cannot be read: {error}") from None
    pgdg = re.match(r"/usr/pgsql-([\d.]+)/", command)
    layout = "pgdg" if pgdg else FAMILY
    if layout == "suse":
        folder = Path(variables.get("POSTGRES_DATADIR") or RPM_HOME / "data").expanduser()
        options = variables.get("POSTGRES_OPTIONS", "")
    else:
        folder = Path(variables.get("PGDATA", ""))
        options = re.sub(r"^\S+|-D \$\{?PGDATA\}?", "", command).strip()
    if not folder.is_absolute():
        return None
    if (folder / "PG_VERSION").exists():
        version = read(folder / "PG_VERSION").strip()
    else:
        version = pgdg[1] if pgdg else re.findall(r"\d+", run(DEFAULT_SERVER, "--version", user="postgres"))[0]
    if not re.fullmatch(r"\d+(\.\d)?", version) or not (postgresql_layout(layout, version).programs / "postgres").exists():
        return None
    return {"instance": f"{version}/{unit.replace('@', '.')}", "version": version, "layout": layout, "etc": str(folder),
            "data": str(folder), "units": [unit], "environment": variables, "unitOptions": options}


@cache
def unit_instances() -> dict[str, Json]:
    """By name, such as 16/postgresql-16. A unit without a database counts only if no unit has one."""
    units = {name[1] for folder in UNIT_FOLDERS for file in folder.glob("postgresql*")
             if (name := re.fullmatch(r"(?a)(postgresql(?:[-@][\w.-]+)?)\.service(?:\.d)?", file.name))
             and not file.is_symlink()}
    found = list(filter(None, map(instance_of, sorted(units))))
    return {each["instance"]: each for each in [each for each in found if not is_blank(Path(each["etc"]))] or found}
