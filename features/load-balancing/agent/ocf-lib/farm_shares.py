"""Load balancing by shares: connects the agreement with Corosync, the health check and the packet filter."""
from __future__ import annotations

import hashlib
import select
import time

from farm_agreement import HEALTHY, LAST_RESORT, SHARES_PER_RULE, UNAVAILABLE, Agreement, Offer
from farm_corosync import Corosync, Quorum
from farm_network import announce, common_mac, has_carrier
from farm_nftables import Filter, hashing, removal, ruleset
from farm_pacemaker import is_network_lost, is_peer_off, may_have_ping_targets
from farm_resets import Resets
from farm_running import is_own_address, name_of
from farm_settings import Json, Settings, ports_of, run, weight_of
from understudy.tcp import ESTABLISHED, UNFINISHED, tcp_sockets

# A little longer than Corosync stands still after a crash, so that the other servers keep answering.
LEASE_FACTOR = 1.3
RANKS = {None: HEALTHY, "check": LAST_RESORT, "text": LAST_RESORT, "path": LAST_RESORT}
PATH_SECONDS = 2


def remove_shares(settings: Settings) -> None:
    """The address goes first: without the filter, the server would answer ARP with its own MAC address."""
    run("ip", "address", "flush", "to", f"{settings.ip}/32")
    run("bridge", "fdb", "del", common_mac(settings.ip).hex(":"), "dev", settings.own["adapter"], "self", may_fail=True)
    run("nft", "--file", "-", text=removal(settings.ip), may_fail=True)


class Shares:
    def __init__(self, settings: Settings) -> None:
        self._corosync, self._filter = Corosync(), Filter(settings.ip)
        self._quorum = Quorum(is_held=False, is_ambiguous=False)
        self._is_path_lost = False
        self._peer_seen_at, self._peer_off_at = time.monotonic(), 0.0
        self._reason: str | None = None
        self._ruleset = ""
        self.configure(settings)
        self._agreement = Agreement(self._corosync.me, self._wish)
        self.resets = Resets(settings, self._agreement)
        self._corosync.join(name_of(settings.ip))

    def configure(self, settings: Settings) -> None:
        self._settings = settings
        single = tuple(rule["mode"] == "single" for rule in settings.rules)
        layout = repr([single, *(hashing(index, rule) for index, rule in enumerate(settings.rules))])
        self._wish = Offer(settings.node, UNAVAILABLE, tuple(weight_of(rule, settings.node) for rule in settings.rules),
                           single, hashlib.sha256(layout.encode()).hexdigest()[:16], self._lease())
        if ruleset(settings) == self._ruleset:
            return
        self._ruleset, adapter = ruleset(settings), settings.own["adapter"]
        self._filter.run(self._ruleset)
        self._held, self._resets, self._lease_until, self._counted = 0, 0, 0.0, (0, time.monotonic())
        # Fails if the adapter has the entry already.
        run("bridge", "fdb", "add", common_mac(settings.ip).hex(":"), "dev", adapter, "self", may_fail=True)
        run("ip", "address", "replace", f"{settings.ip}/32", "dev", adapter)
        if has_carrier(adapter):
            announce(settings.ip, adapter)

    def step(self, fault: str | None) -> None:
        agreement, own = self._agreement, self._settings.own
        select.select([self._corosync.descriptor], [], [], 0.1 if agreement.held == agreement.offer.claims else 0.02)
        self._corosync.dispatch(agreement)
        quorum, now = self._corosync.quorum(), time.monotonic()
        if quorum is None:
            return
        self._quorum = quorum
        if not quorum.is_ambiguous:
            self._peer_seen_at = now
        self._reason = (fault or ("path" if self._is_path_lost else None)) if has_carrier(own["adapter"]) else "cable"
        wish = self._wish._replace(rank=UNAVAILABLE if own["drained"] else RANKS.get(self._reason, UNAVAILABLE))
        must_send = agreement.step(wish, now, quorum.is_held, may_take=not self._awaits_fencing())
        if (resets := self.resets.shares()) != self._resets:
            self._filter.set_shares("resets", resets)
            self._resets = self.resets.applied = resets
        if agreement.held != self._held:
            self._filter.set_shares("shares", agreement.held)
            print(f"holds {bin(agreement.held).count('1')} shares ({self._reason or 'healthy'})", flush=True)
        if agreement.lease_until != self._lease_until:
            self._filter.set_lease(agreement.lease_until - time.monotonic())
        self._held, self._lease_until = agreement.held, agreement.lease_until
        if must_send and self._corosync.send(agreement.offer):
            agreement.on_sent(now)

    def watch(self) -> None:
        """Asks Pacemaker, in a thread of its own because its commands are slow."""
        path_read_at = 0.0
        while True:
            now = time.monotonic()
            if self._awaits_fencing() and is_peer_off(self._settings.node):
                self._peer_off_at = now
            if now - path_read_at > PATH_SECONDS:
                settings, path_read_at = self._settings, now
                # Asking starts a program. Besides the cable, only pings or a missing address make a network lost.
                if self._is_path_lost or may_have_ping_targets() or not is_own_address(settings.own["address"]):
                    self._is_path_lost = is_network_lost(settings.node, settings.subnet)
            time.sleep(0.2)

    def is_starting(self) -> bool:
        return self._agreement.is_starting()

    def report(self) -> Json:
        settings, agreement, now = self._settings, self._agreement, time.monotonic()
        self._wish = self._wish._replace(lease=self._lease())
        (before, since), self._counted = self._counted, (self._filter.connections(), now)
        if agreement.offer.traces:
            agreement.on_connections({each for each in tcp_sockets(UNFINISHED) if each.address == settings.ip})
        held = agreement.held if now < agreement.lease_until else 0
        return {
            "reason": (self._reason or ("fencing" if self._awaits_fencing() else None)) if self._quorum.is_held else "quorum",
            "isConverging": agreement.is_new or held != agreement.offer.claims,
            "open": sum(each.address == settings.ip and any(each.port in ports_of(rule) for rule in settings.rules)
                        for each in tcp_sockets(ESTABLISHED)),
            "servers": [{"node": settings.node, "isUp": True,
                         "share": bin(held).count("1") / SHARES_PER_RULE / len(settings.rules),
                         "rate": round((self._counted[0] - before) / max(now - since, 0.1), 1)}],
        }

    def _awaits_fencing(self) -> bool:
        return self._quorum.is_ambiguous and self._peer_off_at <= self._peer_seen_at

    def _lease(self) -> float:
        return max(0.8, self._corosync.detection_seconds() * LEASE_FACTOR)
