import { expect, it } from "vitest";
import { lostCopies } from "@/compiler/safety/lost-copies";
import { replicatedDisksPart } from "@/features/storage/replicated-disks/server/replicated-disk-state";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import type { DataSet } from "@/protocol/application";
import { collectEvidence } from "@/server/clusters/evidence";
import { sampleReports } from "@/server/clusters/sample-reports";

const NOW = 1_000_000;
const definition = withDisk();
const peers = [{ connection: "Connected", disk: "UpToDate", replication: "Established" }];
const volume = { resource: "Data", volume: 0, role: "Secondary", disk: "UpToDate", peers };
const rollback = { snapshot: "daily", percent: 40, isRunning: false };
const source = { rollback, snapshots: [{ name: "daily", state: "usable" }] };
const other = { rollback, snapshots: [] };

/** The stores of alpha and beta. */
function conclude(stores: (object | null | "silent")[], before: DataSet[] = [], isMounted = false) {
  const evidence = collectEvidence(definition, sampleReports(NOW), NOW, false);
  for (const [index, node] of evidence.nodes.entries()) {
    const store = stores[index];
    const host = { ...node.host, drbd: [volume], snapshots: [{ resource: "Data-Files", store }] };
    Object.assign(node, { host: store === "silent" ? null : host });
  }
  if (isMounted) evidence.chosen?.pacemaker.resources.push({ name: "Data-Files", active: true } as never);
  const previous = { applications: { Data: { dataSets: before } }, replicatedDisks: [] };
  return replicatedDisksPart(definition, evidence, { now: NOW, previous: previous as never }).dataSets ?? [];
}

function refusal(dataSets: DataSet[], node: string, abandonData = false) {
  const after = { ...definition, nodes: definition.nodes.filter(({ name }) => name !== node) };
  return lostCopies(definition, after, dataSets, abandonData)[0]?.code;
}

it("the node with the snapshot of a half-restored disk cannot leave, and the other one can (L4)", () => {
  const dataSets = conclude([source, other]);
  expect(refusal(dataSets, "alpha")).toBe("safety.rollback-source");
  expect(refusal(dataSets, "beta")).toBeUndefined();
});

it("while that node is silent, it leaves only if its data is given up (L3)", () => {
  for (const dataSets of [
    conclude(["silent", other]),
    conclude(["silent", null], conclude([source, null])),
  ]) {
    expect(refusal(dataSets, "alpha")).toBe("safety.rollback-source-away");
    expect(refusal(dataSets, "alpha", true)).toBeUndefined();
  }
});

it("it can leave again once the rollback has ended", () => {
  const before = conclude([source, other]);
  expect(refusal(conclude([{ snapshots: source.snapshots }, other], before), "alpha")).toBeUndefined();
  expect(refusal(conclude(["silent", null], before, true), "alpha")).toBeUndefined();
});
