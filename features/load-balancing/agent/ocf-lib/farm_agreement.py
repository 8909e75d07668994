"""Decides which shares this server answers. No input or output: the caller brings Corosync's events and the time.

Corosync delivers all offers to all members in the same order. A server claims shares in its offer, and takes them once
that offer is delivered and no other offer claims them. It answers only while its lease lasts, and the others wait for the
end of that lease when it disappears. Connections outlive a share, so an offer also names the released shares that may
still have some. Sets of shares are bit masks.
"""
from __future__ import annotations

import hashlib
import math
from collections import Counter
from collections.abc import Hashable
from functools import cache, lru_cache
from typing import NamedTuple

SHARES_PER_RULE = 240
EVERY_SHARE = -1
OFFERS_PER_LEASE = 8
# Servers of the best rank get all shares. If every check fails, clients get the error page rather than silence.
HEALTHY, LAST_RESORT, UNAVAILABLE = 0, 1, 2


class Offer(NamedTuple):
    node: str
    rank: int
    weights: tuple[int, ...]
    # Per rule: one server gets all its shares.
    single: tuple[bool, ...]
    # Digest of how packets map to shares. Claims of different layouts cannot be compared.
    layout: str
    lease: float
    claims: int = 0
    # Other shares in which it may still have connections.
    traces: int = 0


@cache
def draws(node: str) -> list[float]:
    """The same for all rules, so that a client with affinity reaches the same server on all ports."""
    digests = (hashlib.sha256(f"{node} {number}".encode()).digest() for number in range(SHARES_PER_RULE))
    return [-1 / math.log((int.from_bytes(digest[:6], "big") + 0.5) / 2**48) for digest in digests]


def scores(offer: Offer) -> list[float]:
    """Weighted rendezvous hashing: a server that comes or goes moves only its own shares."""
    return [weight if is_single else weight * draw
            for weight, is_single in zip(offer.weights, offer.single) for draw in draws(offer.node)]


@lru_cache(maxsize=16)
def shares_for(node: str, offers: tuple[Offer, ...]) -> int:
    """`offers` are sorted by node. While rules change, the servers with the most common layout answer."""
    rank = min(offer.rank for offer in offers)
    if rank == UNAVAILABLE:
        return 0
    best = [offer for offer in offers if offer.rank == rank]
    layout = Counter(offer.layout for offer in best).most_common(1)[0][0]
    able = [offer for offer in best if offer.layout == layout]
    return sum(1 << share for share, bids in enumerate(zip(*map(scores, able)))
               if able[bids.index(max(bids))].node == node)


class Agreement:
    def __init__(self, me: Hashable, offer: Offer) -> None:
        self.me = me
        self.offer = offer
        self.held = 0
        self.lease_until = 0.0
        # After a start or a loss of quorum, until leases that it does not know have ended.
        self.is_new = True
        # Counts the changes of the members.
        self.membership = 0
        self._members: set[Hashable] = set()
        self._heard: dict[Hashable, tuple[Offer, float]] = {}
        self._wait_until = 0.0
        self._sent: Offer | None = None
        # The last two times at which that offer was sent in this membership. An offer counts once it was delivered twice:
        # the second copy may have reached only this node, but the token has gone round since the first.
        self._sent_at: list[float] = []
        self._is_pending = False
        # Shares that it has held in this period and in the last. A process before this one may have held any.
        self._used, self._used_before = EVERY_SHARE, 0
        # Connections that are left from the last period. None: not read yet.
        self._remaining: set[Hashable] | None = set()

    def on_members(self, members: set[Hashable], now: float) -> None:
        for member in self._heard.keys() - members:
            offer, at = self._heard.pop(member)
            self._wait_until = max(self._wait_until, at + offer.lease)
        if members - self._members:
            self._wait_until = max(self._wait_until, now + self.offer.lease)
            if now >= self.lease_until:
                self.held = 0
        self._members = members
        self.membership += 1
        self._sent_at = []

    def on_offer(self, member: Hashable, offer: Offer, now: float) -> None:
        self._heard[member] = (offer, now)
        if member == self.me:
            self._is_pending = False

    def on_sent(self, now: float) -> None:
        self._sent_at = [*self._sent_at[-1:], now] if self.offer == self._sent else [now]
        self._sent, self._is_pending = self.offer, True

    def on_connections(self, connections: set[Hashable]) -> None:
        """Forgets released shares once their connections have ended. The pause between calls lets handshakes finish."""
        self._remaining = connections if self._remaining is None else self._remaining & connections
        if not self._remaining:
            self._used_before, self._used, self._remaining = self._used, self.held, None

    def has_heard(self, nodes: set[str]) -> bool:
        return self._members <= self._heard.keys() and nodes <= {offer.node for offer, _ in self._heard.values()}

    def is_starting(self) -> bool:
        """This server still waits for unknown leases, and no other one answers clients."""
        return self.is_new and not any(other.claims for other in self._others())

    def unshared(self) -> int:
        """The held shares in which no other member can have a connection."""
        shares = self.held
        for other in self._others():
            shares &= ~(other.claims | other.traces) if other.layout == self.offer.layout else 0
        return shares

    def _others(self) -> list[Offer]:
        return [offer for member, (offer, _) in self._heard.items() if member != self.me]

    def step(self, wish: Offer, now: float, has_quorum: bool, may_take: bool) -> bool:
        """Updates `held`, `lease_until` and `offer`. True: send the offer, but only after the kernel has the first two."""
        if not has_quorum or self.me not in self._members:
            self.is_new, self._sent_at = True, self._sent_at[-1:]
            self._wait_until = max(self._wait_until, now + wish.lease)
        self.is_new = self.is_new and now < self._wait_until
        if self.is_new:
            wish = wish._replace(rank=UNAVAILABLE)
        others = self._others()
        claims = shares_for(wish.node, tuple(sorted([wish, *(offer._replace(claims=0, traces=0) for offer in others)])))
        if wish.layout != self.offer.layout:
            self.held, self._used = 0, EVERY_SHARE
        self.held &= claims
        self.offer = wish._replace(claims=claims, traces=(self._used | self._used_before) & ~claims)
        if self._is_pending or self.me not in self._members:
            return False
        if self.offer != self._sent or len(self._sent_at) < (2 if has_quorum else 1):
            return True
        if has_quorum:
            self.lease_until = self._sent_at[0] + wish.lease
        if may_take and self._wait_until <= now < self.lease_until and self._members <= self._heard.keys():
            for other in others:
                claims &= ~other.claims if other.layout == wish.layout or not other.claims else 0
            self.held |= claims
            self._used |= claims
        return now >= self._sent_at[-1] + wish.lease / OFFERS_PER_LEASE
