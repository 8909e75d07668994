"""What each monitor reads back from the running server, and the slower survey of its contents."""
from __future__ import annotations

import os
import time

from database_exposure import confine
from database_hazards import Hazard, digests, hazard, met_needs
from database_host import is_synchronous
from database_node import Node
from understudy.commands import Failure

SURVEY_SECONDS = 30
# A survey pauses for at least this many times as long as it took.
SURVEY_PAUSE_FACTOR = 20


def blocks(hazards: list[Hazard]) -> bool:
    return any(each["effect"] == "blocks" for each in hazards)


def survey(node: Node) -> None:
    began = time.monotonic()
    try:
        is_primary = node.engine.status()["isPrimary"]
        exposure = confine(node)
        hazards, needs = node.checks.survey(is_primary)
    except (Failure, OSError) as failure:
        node.survey.save(error=str(failure), dueAt=0)
        return
    now = time.monotonic()
    node.survey.save(hazards=[*hazards, *exposure], error=None, isPrimary=is_primary, needs=met_needs(needs, node.checks.has),
                     dueAt=now + max(SURVEY_SECONDS, (now - began) * SURVEY_PAUSE_FACTOR))


def review(node: Node, is_primary: bool) -> list[Hazard]:
    """A reading that fails withholds the promise, and keeps what the last one found."""
    if time.monotonic() >= node.survey.get("dueAt", 0) or node.survey.get("isPrimary") != is_primary:
        node.spawn("survey")
    roles = ["primary", *(["synchronous"] if is_synchronous() else [])] if is_primary else ["standby"]
    try:
        found, shared = node.checks.read(roles)
        found += [hazard("starts-at-boot", "notice", unit) for unit in node.checks.boot_units()]
    except (Failure, OSError) as failure:
        return [*node.memory.get("hazards", []), hazard("unchecked", "weakens", value=failure)]
    drops_rows = any(each["effect"] == "blocks" and node.checks.drops_rows(each["name"]) for each in found)
    if drops_rows != node.history.get("dropsRows", False):
        # Copies are equal if they have the same mark. It changes when a filter begins, and when it ends.
        node.history.note(gap=os.urandom(8).hex(), dropsRows=drops_rows)
    if is_primary:
        needs: list[list[str]] = node.survey.get("needs") or []
        # A standby of 0.2.0 would take the collation for a missing folder.
        node.memory.note(offer={"shared": digests(shared), "dropsRows": drops_rows,
                                "needs": [need for need in needs if need[0] != "collation"],
                                "collations": [need for need in needs if need[0] == "collation"]})
    elif node.primary:
        found += compare(node, node.primary, digests(shared))
    found += node.survey.get("hazards", [])
    node.memory.note(hazards=found)
    if node.survey.get("error"):
        return [*found, hazard("unchecked", "weakens", value=node.survey["error"])]
    return found if node.survey.get("isPrimary") == is_primary else [*found, hazard("unsurveyed", "weakens")]


def compare(node: Node, primary: str, own: dict[str, str]) -> list[Hazard]:
    """Whether this standby could serve as the primary does."""
    said = node.announced[primary]
    found = [hazard("file-differs", "weakens", name) if name.endswith(".conf") else
             hazard("differs", "weakens", name, own[name], value)
             for name, value in said.get("shared", {}).items() if own.get(name, value) != value]
    needs: list[list[str]] = [*(said.get("needs") or []), *said.get("collations", [])]
    found += [hazard(f"no-{kind}", "blocks" if kind == "locale" else "weakens", name)
              for kind, name in needs if not node.checks.has((kind, name))]
    if said.get("gap") != node.history.get("gap"):
        found.append(hazard("gaps", "blocks"))
    return found
