"""The nodes that have a copy, and their access. The primary decides; the others take over what it announces."""
from __future__ import annotations

import hmac
import itertools
import os
from typing import Any

from database_host import Json, number_of
from database_mariadb import MariaDB
from database_node import Node

# Node -> [address, number]. The number names its slot, and never changes while the node is a member.
Members = dict[str, list[Any]]


def members_of(settings: Json) -> Members:
    return {name: [address, number_of(settings, name)] for name, address in settings["nodes"].items()}


def access_settings(members: Members, seed: str, salt: str | None) -> Json:
    """The password is derived: the seed is only on the nodes' disks, and a node that has left never hears the new salt."""
    password = hmac.new(seed.encode(), salt.encode(), "sha256").hexdigest()[:32] if salt else seed
    return {"nodes": {name: address for name, (address, _) in members.items()},
            "numbers": {name: number for name, (_, number) in members.items()},
            "seed": seed, "salt": salt, "password": password}


def seed_of(settings: Json) -> str:
    return settings.get("seed", settings["password"])


def free_number(*taken: Members) -> int:
    numbers = {number for members in taken for _, number in members.values()}
    return next(number for number in itertools.count() if number not in numbers)


def set_members(node: Node, members: Members, salt: str | None) -> None:
    """The record is saved last, so an interrupted change is repeated."""
    old = dict(node.settings)
    if members == members_of(old) and salt == old.get("salt"):
        return
    has_lost = bool(old["nodes"].keys() - members.keys())
    node.settings.update(access_settings(members, seed_of(old), salt),
                         hasLostPeer=has_lost or old.get("hasLostPeer", False),
                         isExposed=salt == old.get("salt") and (has_lost or old.get("isExposed", False)))
    try:
        node.engine.install()
        node.settings.save()
    except BaseException:
        node.settings.clear()
        node.settings.update(old)
        raise


def review_members(node: Node) -> None:
    """On the primary: drops nodes whose server was replaced, admits new standbys, and changes an exposed password."""
    old = members_of(node.settings)
    members = {name: member for name, member in old.items() if node.announced.get(name, {}).get("hasCopy", True)}
    for name, said in node.announced.items():
        if said.get("asksFor") and name not in members and len(members) < node.engine.MAX_COPIES:
            members[name] = [said["asksFor"], free_number(old, members)]
    set_members(node, members, node.settings.get("salt"))
    # Resource agents that do not announce `hasCopy` cannot derive a new password.
    if node.settings.get("isExposed") and all("hasCopy" in said for said in node.announced.values()):
        set_members(node, members, os.urandom(16).hex())
    if node.settings.get("hasLostPeer"):
        node.settings.save(hasLostPeer=False)


def adopt_members(node: Node, primary: Json) -> None:
    if node.name in (primary.get("members") or {}):
        set_members(node, primary["members"], primary["salt"])


def enforce_access(node: Node, is_primary: bool) -> None:
    """Brings accounts and slots in line with the members. Repeated after a promotion, which can lose the last change."""
    members, salt = members_of(node.settings), node.settings.get("salt")
    wanted = [members, salt, node.history["generations"][-1:], is_primary]
    if "numbers" in node.settings and node.memory.get("access") != wanted:
        node.engine.limit_access(is_primary)
        node.memory.save(access=wanted)
    if is_primary:
        node.announce(members=members, salt=salt)


def offer_certificate(node: Node) -> None:
    """PostgreSQL needs none of this: its login proves the certificate."""
    wanted = [node.settings["nodes"][node.name], node.engine.pid()]
    if isinstance(node.engine, MariaDB) and (node.memory.get("certified") != wanted or "certificate" not in node.own):
        node.announce(certificate=node.engine.renew_certificate())
        node.memory.save(certified=wanted)


def pin_certificates(node: Node) -> None:
    """Only nodes with the cluster's key can announce one."""
    for name in node.peers:
        if isinstance(node.engine, MariaDB) and "certificate" in node.announced.get(name, {}):
            node.engine.pin(name, node.announced[name]["certificate"])
