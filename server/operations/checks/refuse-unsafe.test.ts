import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { threeNodes } from "@/compiler/safety/testing/three-nodes";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

const definition = definitionOfPlan(clusterPlanSchema.parse(threeNodes));
const address = (ip: string) => ({ name: "Till", type: "ocf:heartbeat:IPaddr2", parameters: { ip } });

describe("the API refuses at the request's own field, before anything is done,", () => {
  let tested: ConsoleUnderTest;
  let cookie: string;
  let clusterId: string;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    cookie = await tested.signIn();
    await tested.confirmAll();
    ({ clusterId } = await joinedCluster(tested, cookie, { definition }));
  }, 120_000);
  afterAll(() => tested?.stop());

  const refused = async (request: object) => {
    const body = { id: randomUUID(), clusterId, ...request };
    const answer = await tested.call("POST", "/api/v1/operations", cookie, body);
    expect(answer.status).toBeGreaterThanOrEqual(400);
    return [answer.body.code, answer.body.detail.fields];
  };

  it("a group with an address that another group has", async () => {
    const group = { name: "Shop", resources: [address("192.0.2.50")] };
    expect(await refused({ type: "group.create", group })).toEqual([
      "safety.used-twice",
      { "group.resources.0.parameters.ip": "address.taken" },
    ]);
  });

  it("a resource with the broadcast address, or a node's", async () => {
    const create = (ip: string) => refused({ type: "resource.create", group: "Web", resource: address(ip) });
    expect(await create("192.0.2.255")).toEqual([
      "safety.address-not-of-network",
      { "resource.parameters.ip": "address.not-in-subnet" },
    ]);
    expect(await create("192.0.2.12")).toEqual([
      "safety.address-of-node",
      { "resource.parameters.ip": "address.taken" },
    ]);
  });

  it("an application whose address a node has", async () => {
    const request = { type: "application.add", group: "Web", resources: [address("192.0.2.12")] };
    expect(await refused(request)).toEqual([
      "safety.address-of-node",
      { "resources.0.parameters.ip": "address.taken" },
    ]);
  });

  it("an edit of an address", async () => {
    const edit = { type: "set-parameters", resource: "Address", parameters: { ip: "192.0.2.0" } };
    expect(await refused({ type: "configuration.change", expectedRevision: 1, edits: [edit] })).toEqual([
      "safety.address-not-of-network",
      { "edits.0.parameters.ip": "address.not-in-subnet" },
    ]);
  });

  it("a revision in which a group had no owner that is still there", async () => {
    const onlyCharlie = ["alpha", "bravo"].map((node) => ({
      element: "rsc_location",
      id: `excludes.Web.${node}`,
      resource: "Web",
      node,
      score: "-INFINITY",
      sets: [],
      rules: [],
      other: [],
    }));
    const { clusters } = tested.parts;
    const now = clusters.require(clusterId).definition;
    const bound = { ...now, configuration: { ...now.configuration, constraints: onlyCharlie } } as typeof now;
    const change = { author: "root", reason: "test", creationOperationId: null };
    await clusters.save(clusterId, { ...change, definition: bound, expectedRevision: 1 });
    await clusters.save(clusterId, {
      ...change,
      definition: withoutNode(now, "charlie"),
      expectedRevision: 2,
    });
    const request = { type: "configuration.revert", revision: 2, expectedRevision: 3 };
    expect(await refused(request)).toEqual(["safety.group-without-owner", undefined]);
  });
});
