import { expect, it } from "vitest";
import { stateWith } from "@/compiler/safety/testing/data-cluster";
import { explain } from "@/compiler/why/explain";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { merge, well } from "@/server/clusters/testing/merged-reports";

it("Why says where the newest data is, and never offers to remove the rules of a disk", () => {
  const definition = withReplicatedDisk(sampleDefinition, {
    group: "Orders",
    minor: 0,
    mountPoint: "/srv/orders",
  });
  const cluster = { ...merge(well()), ...stateWith(definition, { alpha: "newest, off", beta: "behind" }) };
  const decided = new Set(["Orders.with-Orders-Copies", "Orders.after-Orders-Copies"]);
  const scores = [{ resource: "Orders-Files", node: "beta", score: -1_000_000 }];
  const { findings, nodes } = explain(
    { cluster, configuration: definition.configuration, scores, decided },
    "Orders",
  );

  expect(findings.map(({ phrase, remedy }) => [phrase.code, remedy])).toEqual([
    ["why.together-stopped", null],
    ["why.order", null],
  ]);
  expect(nodes[1]?.findings.map(({ phrase }) => phrase.fallback)).toEqual([
    "beta has old data. The newest data is on alpha.",
  ]);
});
