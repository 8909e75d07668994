import { expect, it } from "vitest";
import { adoptedPair } from "@/compiler/adopt/testing/found-pair";
import type { RequestOf } from "@/protocol/operation";
import { ALPHA } from "@/server/clusters/sample-reports";
import { checkAdoption, checkChange } from "@/server/operations/checks/request-checks";
import type { CheckParts } from "@/server/operations/engine/operation-kind";
import { partsWith, storedOf, WITNESS } from "@/server/operations/testing/operation-scene";

const refusal = (fields: Record<string, string>) =>
  expect.objectContaining({ problem: expect.objectContaining({ detail: { fields } }) });

it("refuses a witness that already serves a cluster with the same name in corosync.conf", async () => {
  const definition = adoptedPair("hacluster", "berlin");
  const stored = { ...storedOf(definition), revision: 1 };
  const witness = { serverId: WITNESS, address: "203.0.113.7" };
  const request: RequestOf<"configuration.change"> = {
    id: ALPHA,
    type: "configuration.change",
    clusterId: ALPHA,
    expectedRevision: 1,
    reason: "",
    edits: [{ type: "set-witness", witness }],
    secrets: {},
  };
  const around = () => ({ subnets: [], isComplete: false });
  const check = async (served: string[]) => {
    const more = { clusterNames: () => ["berlin"], namesAtWitness: () => served, around };
    return checkChange(request, partsWith(definition, more), stored);
  };
  await expect(check(["hacluster"])).rejects.toEqual(
    refusal({ "edits.0.witness.serverId": "witness.name-taken" }),
  );
  await check(["berlin"]);
});

it("refuses to adopt a cluster under the name of another one", () => {
  const parts = { clusterNames: () => ["hacluster"] } as unknown as CheckParts;
  const adopt = (name?: string) =>
    checkAdoption({ id: ALPHA, type: "cluster.adopt", serverIds: [ALPHA], name }, parts, null);
  expect(() => adopt("hacluster")).toThrow(refusal({ name: "name.taken" }));
  adopt("berlin");
  adopt();
});
