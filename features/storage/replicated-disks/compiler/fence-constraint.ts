import type { WrittenElement } from "@/compiler/xml-document/write-xml";
import { DRBD_CONSTRAINT } from "@/features/storage/replicated-disks/protocol";
import type { Constraint } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";

// The constraint of DRBD's crm-fence-peer.sh. It forbids the promoted role on every node but the one with the newest data.

/** As the allowed node, it bars all nodes: no node can have this name. */
export const NO_NODE = "(none)";

export const fenceConstraintId = (drbd: string, clone: string): string =>
  `${DRBD_CONSTRAINT}${drbd}-${clone}`;

/** null: there is none, or the handler was told to compare another attribute than the node's name. */
export function fenceConstraintOf(
  constraints: readonly Constraint[],
  drbd: string,
): { allowed: string; alsoAllowed?: string[]; role: string | undefined } | null {
  for (const each of constraints) {
    if (each.element !== "rsc_location" || each.id !== fenceConstraintId(drbd, each.resource ?? "")) continue;
    const [rule] = each.rules;
    if (!rule || isNative(rule)) continue;
    const [allowed, ...alsoAllowed] = rule.conditions.flatMap((condition) =>
      condition.element === "expression" && condition.attribute === "#uname" && condition.value
        ? [condition.value]
        : [],
    );
    if (allowed) return { allowed, role: rule.role, ...(alsoAllowed.length > 0 && { alsoAllowed }) };
  }
  return null;
}

/** The handler refuses a promotion unless an existing constraint equals its own, including the word for the role. */
export function fenceConstraint(drbd: string, clone: string, allowed: string, role: string): WrittenElement {
  const element = (name: string, attributes: Record<string, string>, ...content: WrittenElement[]) => ({
    name,
    attributes: Object.entries(attributes),
    content,
  });
  const id = (part: string) => `${DRBD_CONSTRAINT}${drbd}-${part}-${clone}`;
  return element(
    "rsc_location",
    { rsc: clone, id: fenceConstraintId(drbd, clone) },
    element(
      "rule",
      { role, score: "-INFINITY", id: id("rule") },
      element("expression", { attribute: "#uname", operation: "ne", value: allowed, id: id("expr") }),
    ),
  );
}
