"""What Pacemaker knows of the nodes."""
from __future__ import annotations

from pathlib import Path
from xml.etree import ElementTree

from farm_settings import run
from understudy.peers import certainly_off, has_quorum, members


def read_status() -> ElementTree.Element | None:
    """None: Pacemaker does not answer, or has no quorum."""
    status = ElementTree.fromstring(run("crm_mon", "--output-as=xml", may_fail=True) or "<none/>")
    return status if has_quorum(status) else None


def _may_be_configured(text: str) -> bool:
    try:
        return text.encode() in Path("/var/lib/pacemaker/cib/cib.xml").read_bytes()
    except OSError:
        return True


def may_have_ping_targets() -> bool:
    return _may_be_configured("understudy-path-")


def is_network_lost(node: str, subnet: str) -> bool:
    attribute = "understudy-network-" + subnet.replace("/", "_")
    # The agent updates the attribute only while a rule names it.
    if not _may_be_configured(f'attribute="{attribute}"'):
        return False
    return 'value="lost"' in run("attrd_updater", "--query", "--name", attribute, "--node", node, may_fail=True)


def nodes_maybe_on(status: ElementTree.Element) -> list[ElementTree.Element]:
    off = certainly_off(status, members(status))
    return [node for name, node in members(status).items() if name not in off]


def is_peer_off(own: str) -> bool:
    status = read_status()
    return status is not None and all(node.get("name") == own for node in nodes_maybe_on(status))


def nodes_maybe_serving(resource: str) -> set[str] | None:
    """Where the farm runs, or may still run. None: unknown."""
    status = read_status()
    if status is None:
        return None
    instances = [each for each in status.findall("resources//resource") if each.get("id", "").partition(":")[0] == resource]
    # Unmanaged, the farm keeps its connections on a node that has left in order.
    if not instances or any(each.get("managed") != "true" for each in instances):
        return None
    lost = [node for node in nodes_maybe_on(status) if node.get("online") != "true" or node.get("unclean") == "true"]
    return {node.get("name", "") for node in lost + [node for each in instances for node in each.findall("node")]}
