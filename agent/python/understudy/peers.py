"""Which nodes are certainly off, by the output of `crm_mon --output-as=xml`.

Corosync alone cannot tell a dead node from one that is cut off.
"""
from __future__ import annotations

from typing import Iterable
from xml.etree.ElementTree import Element


def has_quorum(status: Element) -> bool:
    return status.find("summary/current_dc[@with_quorum='true']") is not None


def members(status: Element) -> dict[str, Element]:
    return {node.attrib["name"]: node for node in status.findall("nodes/node[@type='member']")}


def certainly_off(status: Element, peers: Iterable[str]) -> set[str]:
    """Those that were fenced, left in order or were evicted. Without quorum, nothing is certain.

    An unmanaged resource may still run on a node that left in order. With `startup-fencing=false`, Pacemaker also vouches for
    a node that it has never seen. It treats a node that was lost together with the DC as one that left in order, unless
    fencing is on and a managed resource ran there (`join_make_offer`, `process_rsc_state`).
    """
    if not has_quorum(status):
        return set()
    fences = status.find("summary/cluster_options[@stonith-enabled='true']") is not None

    def is_off(node: Element) -> bool:
        is_gone = all(node.get(state) == "false" for state in ("online", "unclean", "pending"))
        # Without fencing, Pacemaker also calls a node clean that merely went silent.
        return is_gone and (fences or node.get("expected_up") == "false")

    return set(peers) - {name for name, node in members(status).items() if not is_off(node)}
