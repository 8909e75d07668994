import { beforeAll, describe, expect, it } from "vitest";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { threeNodes } from "@/compiler/safety/testing/three-nodes";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const definition = definitionOfPlan(clusterPlanSchema.parse(threeNodes));
const address = (ip: string) => ({ name: "Till", type: "ocf:heartbeat:IPaddr2", parameters: { ip } });

describe("the API refuses at the request's own field, before anything is done,", () => {
  const scene = consoleWithAgents();
  const { operate, joinCluster } = scene;
  let clusterId: string;
  beforeAll(async () => {
    ({ clusterId } = await joinCluster({ definition }));
  });

  const refused = async (request: object) => {
    const answer = await operate({ clusterId, ...request });
    expect(answer.status).toBeGreaterThanOrEqual(400);
    return [answer.body.code, answer.body.detail.fields];
  };

  const group = (ip: string) => ({ type: "group.create", group: { name: "Shop", resources: [address(ip)] } });
  const resource = (ip: string) => ({ type: "resource.create", group: "Web", resource: address(ip) });
  const application = (ip: string) => ({ type: "application.add", group: "Web", resources: [address(ip)] });
  const edit = (ip: string) => {
    const edits = [{ type: "set-parameters", resource: "Address", parameters: { ip } }];
    return { type: "configuration.change", expectedRevision: 1, edits };
  };

  it.each([
    ["another group has", group("192.0.2.50"), "group.resources.0", "used-twice", "taken"],
    ["is for broadcasts", resource("192.0.2.255"), "resource", "address-not-of-network", "not-in-subnet"],
    ["a node has", resource("192.0.2.12"), "resource", "address-of-node", "taken"],
    ["a node has, for an application", application("192.0.2.12"), "resources.0", "address-of-node", "taken"],
    ["is the network's, in an edit", edit("192.0.2.0"), "edits.0", "address-not-of-network", "not-in-subnet"],
  ])("an address that %s", async (_, request, place, rule, fault) => {
    expect(await refused(request)).toEqual([
      `safety.${rule}`,
      { [`${place}.parameters.ip`]: `address.${fault}` },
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
    const { clusters } = scene.tested.parts;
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
