"""Keeps a database closed at the addresses where nobody needs it.

The server itself listens on all addresses: otherwise each new address of a node or of the service would need a restart.
"""
from __future__ import annotations

import json
import re
import socket
from contextlib import suppress

from database_hazards import Hazard, hazard
from database_node import Node
from understudy.commands import Failure, run

EVERYWHERE = {"*", "0.0.0.0", "::"}


def resolved(names: list[str]) -> set[str]:
    found: set[str] = set()
    for name in names:
        with suppress(OSError):
            found.update(str(info[4][0]) for info in socket.getaddrinfo(name, None))
    return found


def closed_addresses(node: Node) -> list[str]:
    """All but those of the replication, of the cluster's resources, and where the server listened before the set-up."""
    floating = re.findall(r'name="ip" value="([^"]+)"', run("cibadmin", "--query", "--scope", "resources"))
    needed = resolved([node.settings["nodes"][node.settings["node"]], *floating, *node.settings["listened"]])
    return [address["local"] for adapter in json.loads(run("ip", "-json", "address")) for address in adapter["addr_info"]
            if "local" in address and address["scope"] != "host" and address["local"] not in needed]


def replace_table(node: Node, content: str | None) -> None:
    table = f"table inet understudy_{node.kind}"
    run("nft", "--file", "-", text=f"{table}\ndelete {table}\n" + ("" if content is None else f"{table} {{\n{content}}}\n"))


def confine(node: Node) -> list[Hazard]:
    """Safe to repeat. Set-ups of earlier releases stay open, because clients may use any address by now."""
    if EVERYWHERE & set(node.settings.get("listened", EVERYWHERE)):
        return []
    try:
        rules = "".join(f"iif != lo {'ip6' if ':' in address else 'ip'} daddr {address} tcp dport {node.settings['port']} "
                        "reject with tcp reset\n" for address in closed_addresses(node))
        replace_table(node, f"chain input {{\ntype filter hook input priority 0\n{rules}}}\n")
    except (Failure, OSError) as failure:
        return [hazard("exposed", "notice", value=failure)]
    return []


def end_confinement(node: Node) -> None:
    with suppress(Failure, OSError):
        replace_table(node, None)
