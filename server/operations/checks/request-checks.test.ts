import { expect, it } from "vitest";
import { adoptedPair } from "@/compiler/adopt/testing/found-pair";
import type { RequestOf } from "@/protocol/operation";
import { ALPHA } from "@/server/clusters/sample-reports";
import { checkAdoption, checkChange } from "@/server/operations/checks/request-checks";
import type { CheckParts } from "@/server/operations/engine/operation-kind";

const WITNESS = "0f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0077";
const refusal = (fields: Record<string, string>) =>
  expect.objectContaining({ problem: expect.objectContaining({ detail: { fields } }) });

it("refuses a witness that already serves a cluster with the same name in corosync.conf", async () => {
  const definition = adoptedPair("hacluster", "berlin");
  const stored = { clusterId: ALPHA, revision: 1, definition, secrets: {}, creationOperationId: null };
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
  const check = async (served: string[]) =>
    checkChange(
      request,
      {
        clusterNames: () => ["berlin"],
        namesAtWitness: () => served,
        stateOf: () => undefined,
        participant: (serverId: string) => ({ name: "witness", serverId }),
        around: () => ({ subnets: [], isComplete: false }),
      } as unknown as CheckParts,
      stored,
    );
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
