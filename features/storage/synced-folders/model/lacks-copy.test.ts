import { expect, it } from "vitest";
import { lacksCopy } from "@/features/storage/synced-folders/model/lacks-copy";
import type { Mounts } from "@/features/storage/synced-folders/protocol-safety";

const below = (expected: string | null, found: string | null) => ({
  changes: [{ path: "/srv/a", expected, found }],
});

it.each<[string, Partial<Mounts>, string[]]>([
  ["no change", {}, []],
  ["a missing disk", below("ext4 1234 /", null), ["active", "standby"]],
  ["one more mount", below(null, "ext4 1234 /"), ["standby"]],
  ["a service's missing tmpfs", below("tmpfs /", null), ["standby"]],
  ["a read error (L3)", { failure: "Input/output error" }, ["active", "standby"]],
  ["an accepted disk", { isUnproven: true }, ["standby"]],
])("decides which nodes %s bars", (_, found, barred) => {
  const mounts = { changes: [], digest: "00000000", isUnproven: false, ...found };
  const placement = { active: "active", current: [], behind: [] };
  expect(["active", "standby"].filter((node) => lacksCopy(node, "/srv", mounts, placement))).toEqual(barred);
});
