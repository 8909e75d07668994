"""Finds the shares in which this server may reset unknown connections, and wakes the clients that wait there."""
from __future__ import annotations

import json
import time

from farm_agreement import Agreement
from farm_pacemaker import nodes_maybe_serving
from farm_running import name_of
from farm_settings import Settings, run
from understudy.tcp import UNFINISHED, Flow, prompt_clients, tcp_sockets

ASK_SECONDS = 1


class Resets:
    def __init__(self, settings: Settings, agreement: Agreement) -> None:
        self._ip, self._resource, self._agreement = settings.ip, settings.resource, agreement
        # Pacemaker's answer, with the membership in which it was asked.
        self._serving: tuple[int, set[str] | None] = (0, None)
        # Set by the caller once the kernel has them.
        self.applied = 0
        self._are_all_heard = False

    def shares(self) -> int:
        membership, nodes = self._serving
        agreement = self._agreement
        self._are_all_heard = membership == agreement.membership and nodes is not None and agreement.has_heard(nodes)
        return agreement.unshared() if self._are_all_heard else 0

    def watch(self) -> None:
        """Runs in a thread of its own, because its commands are slow."""
        prompted, asked_at = 0, 0.0
        while True:
            if not self._are_all_heard and time.monotonic() - asked_at > ASK_SECONDS:
                membership = self._agreement.membership
                self._serving, asked_at = (membership, nodes_maybe_serving(self._resource)), time.monotonic()
            applied = self.applied
            if gained := applied & ~prompted:
                self._reset([flow for share, flow in self._foreign_flows() if gained >> share & 1])
            prompted = applied
            time.sleep(0.1)

    def _reset(self, flows: list[Flow]) -> None:
        # A connection of this server looks foreign while the filter does not track it, as after a flushed firewall.
        own = {Flow(each.peer_address, each.peer_port, each.port) for each in tcp_sockets(UNFINISHED) if each.address == self._ip}
        if orphans := [flow for flow in flows if flow not in own]:
            elements = ", ".join(" . ".join(map(str, flow)) for flow in orphans)
            run("nft", "--file", "-", text=f"add element ip {name_of(self._ip)} orphans {{ {elements} }}", may_fail=True)
            prompt_clients(self._ip, orphans)

    def _foreign_flows(self) -> list[tuple[int, Flow]]:
        """The connections that other servers have served, each with its share."""
        listed = run("nft", "--json", "list", "set", "ip", name_of(self._ip), "foreign", may_fail=True) or "{}"
        elements = [each["elem"]["val"]["concat"]
                    for part in json.loads(listed).get("nftables", []) for each in part.get("set", {}).get("elem", [])]
        return [(share, Flow(*flow)) for share, *flow in elements]
