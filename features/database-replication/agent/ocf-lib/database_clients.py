"""A client that waits for a lost primary's answer sends nothing, so nothing resets its connection.

The primary announces its connections, and its successor prompts their clients. A live connection ignores the prompt.
"""
from __future__ import annotations

import socket
import time
from contextlib import suppress

from database_host import wait_until
from database_node import Node
from understudy.tcp import ESTABLISHED, Flow, prompt_clients, tcp_sockets

# Pacemaker logs each announcement.
SAMPLE_SECONDS = 3
# An announcement is one argument of a command.
MOST = 1000
MOST_HOSTS = 100
ADDRESS_SECONDS = 120
# A client may answer to the old node until it hears the address announced. Linux answers at most two prompts a second.
DELAYS = (0.01, 0.6, 1.5, 3, 6, 12)

# "ADDRESS CLIENT" -> the client's ports.
Clients = dict[str, list[int]]


def list_clients(node: Node) -> Clients:
    """IPv4 only. Connections to the node's replication address do not move."""
    found: Clients = {}
    fixed = ("127.0.0.1", node.settings["nodes"].get(node.name))
    with suppress(OSError):
        for each in sorted(each for each in tcp_sockets(ESTABLISHED) if each.port == node.settings["port"]
                           and ":" not in each.address and each.address not in fixed)[:MOST]:
            found.setdefault(f"{each.address} {each.peer_address}", []).append(each.peer_port)
    return dict(list(found.items())[:MOST_HOSTS])


def announce_clients(node: Node) -> None:
    """Only a new connection that has lasted for two samples causes an announcement."""
    if (now := time.monotonic()) < node.memory.get("clientsDueAt", 0):
        return
    clients, sampled = list_clients(node), node.memory.get("sampledClients", {})
    announced: Clients = node.own.get("clients") or {}
    node.memory.save(sampledClients=clients, clientsDueAt=now + SAMPLE_SECONDS)
    if any(set(ports).intersection(sampled.get(pair, [])).difference(announced.get(pair, [])) for pair, ports in clients.items()):
        node.announce(clients=clients)


def remember_clients(node: Node) -> None:
    """Pacemaker forgets the announcement of a lost node. A demoted primary keeps its list until it follows another."""
    for name, said in node.others.items():
        was_followed = not node.primary and said.get("generations") == node.history["generations"]
        if said.get("clients") and (name == node.primary or was_followed):
            node.memory.note(clients=said["clients"])


def inherit_clients(node: Node) -> None:
    """After a promotion, which must not fail because of this."""
    with suppress(OSError):
        if node.memory.get("clients"):
            node.spawn("reset-clients")


def is_local(address: str) -> bool:
    """By the route, which sends nothing. With ip_nonlocal_bind, a plain bind would accept any address."""
    with suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.bind((address, 0))
        probe.connect((address, 1))
        return True
    return False


def reset_clients(node: Node) -> None:
    flows: dict[str, list[Flow]] = {}
    for pair, ports in node.memory.get("clients", {}).items():
        address, client = pair.split()
        flows.setdefault(address, []).extend(Flow(client, port, node.settings["port"]) for port in ports)
    # The read-only address can be here already, and the old primary's own addresses never come.
    due: dict[str, list[float]] = {}

    def has_prompted_all() -> bool:
        now = time.monotonic()
        for address in filter(is_local, flows):
            times = due.setdefault(address, [now + delay for delay in DELAYS])
            if times and times[0] <= now:
                times.pop(0)
                prompt_clients(address, flows[address])
        return all(due.get(address) == [] for address in flows)

    wait_until(has_prompted_all, ADDRESS_SECONDS, is_urgent=True)
