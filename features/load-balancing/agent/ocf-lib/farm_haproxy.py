"""Load balancing by HAProxy: its configuration, and its view of the servers."""
from __future__ import annotations

import csv
import hashlib
import socket
import time

from farm_network import has_carrier
from farm_settings import Json, Settings, folder_of, ports_of, range_text, weight_of
from understudy.tcp import ESTABLISHED, tcp_sockets

BALANCE = {
    "none": ["balance roundrobin"],
    "single": ["balance source", "hash-type consistent"],
    "network": ["balance hash src,ipmask(24,64)", "hash-type consistent"],
    "cookie": ["balance roundrobin"],
}


def endpoint(address: str, port: object) -> str:
    """Without a port, HAProxy uses the one that the client connected to."""
    return f"{'ipv6' if ':' in address else 'ipv4'}@{address}:{port or '+0'}"


def quoted(text: str) -> str:
    return "".join(chr(byte) if bytes([byte]).isalnum() or byte in b"/._-" else f"\\x{byte:02x}" for byte in text.encode())


def section(title: str, lines: list[str]) -> str:
    return "\n    ".join([title, *lines]) + "\n"


def health_backend(settings: Settings) -> str:
    """Checks each server once for all rules."""
    check, lines = settings.check, []
    if check["kind"] != "tcp":
        host = quoted(check["host"] or "localhost")
        lines = ["option httpchk", "http-check connect default" + (f" ssl sni {host}" if check["kind"] == "https" else ""),
                 f"http-check send meth GET uri {quoted(check['path'])} ver HTTP/1.1 hdr Host {host}",
                 "http-check expect status 200-399"]
        if check["text"]:
            lines.append(f"http-check expect string {quoted(check['text'])}")
    return section("backend health", [
        *lines, "timeout check 2s", "default-server check inter 1s fastinter 250ms fall 2 rise 2 verify none",
        *(f"server {each['node']} {endpoint(each['address'], check['port'])}" for each in settings.servers)])


def backend(name: str, rule: Json, servers: list[Json]) -> str:
    lines = list(BALANCE[rule["affinity"]])
    if rule["protocol"] != "tcp":
        lines += ["mode http", "timeout server 5m", "retry-on conn-failure empty-response",
                  "http-request disable-l7-retry unless METH_GET"]
    if rule["affinity"] == "cookie":
        # One cookie per set of servers, or a request for another path would replace it.
        suffix = "" if "." not in name else name.removeprefix("port")
        lines.append(f"cookie FARM{suffix} insert indirect nocache httponly")
    for index, server in enumerate(sorted(servers, key=lambda each: (-weight_of(rule, each["node"]), each["node"]))):
        node = server["node"]
        lines.append(
            f"server {node} {endpoint(server['address'], rule['serverPort'])} track health/{node} weight {weight_of(rule, node)}"
            # Consistent hashing goes by the id, which must not change when servers are added.
            + f" id {int(token(node), 16) % 1_000_000 + 1}"
            + (f" cookie {token(node)}" if rule["affinity"] == "cookie" else "")
            + (" backup" if rule["mode"] == "single" and index > 0 else "")
            + (" disabled" if server["drained"] else ""))
    return section(f"backend {name}", lines)


def token(node: str) -> str:
    return hashlib.sha256(node.encode()).hexdigest()[:12]


def rule_sections(settings: Settings, rule: Json) -> str:
    name, protocol = f"port-{rule['from']:d}", rule["protocol"]
    tls = f" ssl crt {quoted(rule['certificate'])} alpn h2,http/1.1" if protocol == "https" else ""
    # `transparent` lets it listen on nodes that do not have the address.
    lines = [f"bind {endpoint(settings.ip, range_text(rule))} transparent{tls}", f"default_backend {name}"]
    backends = [backend(name, rule, settings.servers)]
    if protocol != "tcp":
        lines += ["mode http", "timeout http-request 30s", "timeout http-keep-alive 60s", "option idle-close-on-response",
                  "http-request set-header X-Forwarded-For %[src]", f"http-request set-header X-Forwarded-Proto {protocol}"]
    for index, route in enumerate(rule["routes"]):
        host = route["host"] and f" {{ req.hdr(host),field(1,:) -i -- {quoted(route['host'])} }}"
        lines.append(f"use_backend {name}.{index} if {{ path_beg {quoted(route['path'])} }}{host}")
        backends.append(backend(f"{name}.{index}", rule, [each for each in settings.servers if each["node"] in route["servers"]]))
    return section(f"frontend clients-{rule['from']:d}", lines) + "".join(backends)


def configuration(settings: Settings) -> str:
    return "".join([
        section("global", ["user haproxy", "group haproxy", f"stats socket {folder_of(settings.ip)}/stats mode 600 level user"]),
        section("defaults", ["timeout connect 500ms", "timeout client 1h", "timeout server 1h",
                             "timeout tunnel 1h", "retries 3", "option redispatch 1"]),
        health_backend(settings),
        *(rule_sections(settings, rule) for rule in settings.rules)])


def shares_of(settings: Settings, able: list[str]) -> dict[str, float]:
    """The part of new connections that the weights give each server, as a mean of all rules."""
    shares = dict.fromkeys(able, 0.0)
    for rule in settings.rules:
        ranked = sorted((-weight_of(rule, node), node) for node in able)[:1 if rule["mode"] == "single" else None]
        for weight, node in ranked:
            shares[node] += weight / sum(each for each, _ in ranked) / len(settings.rules)
    return shares


class Proxy:
    """Only reports. HAProxy is a service of its own, and does not need this process."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._fault: str | None = None

    def configure(self, settings: Settings) -> None:
        self._settings = settings

    def step(self, fault: str | None) -> None:
        self._fault = fault
        time.sleep(0.25)

    def report(self) -> Json:
        settings, rows = self._settings, self._statistics()
        up = [row["svname"] for row in rows if row["# pxname"] == "health" and row["status"].startswith("UP")]
        shares = shares_of(settings, [each["node"] for each in settings.servers if each["node"] in up and not each["drained"]])
        ports = [[rule["serverPort"]] if rule["serverPort"] else ports_of(rule) for rule in settings.rules]
        return {
            "reason": self._fault if has_carrier(settings.own["adapter"]) else "cable",
            "isConverging": not rows,
            # Counted here, because HAProxy's figures omit connections from before its last reload.
            "open": sum(each.address == settings.own["address"] and any(each.port in served for served in ports)
                        for each in tcp_sockets(ESTABLISHED)),
            "servers": [{"node": node, "isUp": node in up, "share": shares.get(node, 0),
                         "rate": sum(int(row["rate"] or 0) for row in rows if row["svname"] == node)}
                        for node in sorted({row["svname"] for row in rows})],
        }

    def _statistics(self) -> list[dict[str, str]]:
        try:
            with socket.socket(socket.AF_UNIX) as connection:
                connection.settimeout(2)
                connection.connect(f"{folder_of(self._settings.ip)}/stats")
                connection.sendall(b"show stat -1 4 -1\n")
                with connection.makefile() as answer:
                    return list(csv.DictReader(answer))
        except OSError:
            return []
