"""Actions of the resource agent. The farm's process and HAProxy run as transient systemd services."""
import ipaddress
import json
import os
import shutil
import sys
from dataclasses import asdict

from farm_daemon import STOP_SECONDS, serve
from farm_haproxy import configuration
from farm_inspection import inspect, validate
from farm_nftables import ruleset
from farm_running import name_of, units
from farm_settings import Settings, folder_of, load_settings, replace_file, run
from farm_shares import remove_shares
from understudy.commands import Failure
from understudy.ocf import (BAD_ARGUMENTS, ERROR, NOT_INSTALLED, NOT_RUNNING, SUCCESS, UNIMPLEMENTED, fail, parameter,
                            resource_name)


def given_settings(ip: str) -> Settings:
    ipaddress.ip_address(ip)
    if parameter("mechanism") not in ("shares", "haproxy"):
        raise ValueError("mechanism must be shares or haproxy")
    servers, rules, check = (json.loads(parameter(name)) for name in ("servers", "rules", "check"))
    # Pacemaker names no node when it only validates.
    node = parameter("CRM_meta_on_node") or servers[0]["node"]
    return Settings(node, ip, parameter("mechanism"), parameter("subnet"), servers, rules, check, resource_name())


def running_units(ip: str) -> int:
    states = run("systemctl", "is-active", *units(ip), may_fail=True).split()
    return sum(state not in ("inactive", "failed") for state in states)


def start_unit(name: str, properties: list[str], *argv: str) -> None:
    # Without default dependencies, a shutdown leaves the stop to Pacemaker.
    common = ["Type=notify", "Restart=on-failure", "KillMode=mixed", f"TimeoutStopSec={STOP_SECONDS + 10}",
              "DefaultDependencies=no", f"SyslogIdentifier={name}"]
    run("systemd-run", "--collect", f"--unit={name}", *(f"--property={each}" for each in common + properties), *argv)


def store(settings: Settings) -> None:
    validate(settings)
    folder = folder_of(settings.ip)
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    replace_file(folder / "settings.json", json.dumps(asdict(settings)))
    if settings.mechanism == "haproxy":
        replace_file(folder / "haproxy.cfg", configuration(settings))


def start(ip: str) -> int:
    if monitor(ip) == SUCCESS:
        return SUCCESS
    stop(ip)
    store(given_settings(ip))
    own, *proxies = units(ip)
    for proxy in proxies:
        file = f"{folder_of(ip)}/haproxy.cfg"
        if os.path.exists("/sys/fs/selinux/class/file"):
            # A confined HAProxy may make its socket only under this label. Debian's policy lacks it.
            run("chcon", "--recursive", "--type=haproxy_var_run_t", str(folder_of(ip)), may_fail=True)
        start_unit(proxy, [f"ExecReload=haproxy -c -q -f {file}", "ExecReload=kill -USR2 $MAINPID"], "haproxy", "-Ws", "-f", file)
    start_unit(own, ["WatchdogSec=5", "WatchdogSignal=SIGKILL", "Nice=-10"], sys.argv[0], "serve", ip)
    return SUCCESS


def stop(ip: str) -> int:
    if not (folder_of(ip) / "settings.json").exists():
        return SUCCESS
    run("systemctl", "stop", *units(ip), may_fail=True)
    if running_units(ip):
        raise Failure(f"{name_of(ip)} does not stop")
    settings = load_settings(ip)
    if settings.mechanism == "shares":
        remove_shares(settings)
    shutil.rmtree(folder_of(ip))
    return SUCCESS


def monitor(ip: str) -> int:
    if not (folder_of(ip) / "settings.json").exists():
        return NOT_RUNNING
    if running_units(ip) < len(units(ip)):
        return fail(ERROR, f"A service of the farm has ended. See: journalctl --unit '{name_of(ip)}*'")
    if parameter("mechanism") == "shares" and not run("ip", "-brief", "address", "show", "to", f"{ip}/32"):
        return fail(ERROR, f"Another program has removed the address {ip}")
    return SUCCESS


def reload(ip: str) -> int:
    settings = given_settings(ip)
    # A server that was removed is about to be stopped.
    if any(server["node"] == settings.node for server in settings.servers):
        store(settings)
        for proxy in units(ip)[1:]:
            run("systemctl", "reload", proxy)
    return SUCCESS


def validate_all(ip: str) -> int:
    settings = given_settings(ip)
    (ruleset if settings.mechanism == "shares" else configuration)(settings)
    return SUCCESS


ACTIONS = {"start": start, "stop": stop, "monitor": monitor, "reload-agent": reload, "validate-all": validate_all}


def main(action: str = "", ip: str = "") -> int:
    if action == "serve":
        serve(ip)
        return SUCCESS
    if action == "inspect":
        print(json.dumps(inspect(**json.load(sys.stdin))))
        return SUCCESS
    try:
        return ACTIONS[action](parameter("ip")) if action in ACTIONS else UNIMPLEMENTED
    except FileNotFoundError as error:
        return fail(NOT_INSTALLED, f"{error.filename} is missing")
    except (ValueError, LookupError, TypeError) as error:
        return fail(BAD_ARGUMENTS, f"The parameters are invalid: {error}")
    except Failure as error:
        return fail(ERROR, error)
