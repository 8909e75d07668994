import fc from "fast-check";
import { expect, test } from "vitest";
import { OTHER } from "@/components/fencing/fencing-answers";
import {
  clientNetworks,
  type Draft,
  draftSchema,
  emptyDraft,
  heartbeatNetworks,
  moveNetwork,
  nameIsValid,
  toPlan,
  withServers,
} from "@/components/wizard/draft";
import { FENCE_DEVICE } from "@/components/wizard/wizard-hosting";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import { chosenServer } from "@/protocol/testing/chosen-server";

const alpha = chosenServer("alpha", 1, { eth0: ["192.0.2.11/24"], eth1: ["198.51.100.11/24"] });
const bravo = chosenServer("bravo", 2, { eth0: ["192.0.2.12/24"], eth1: ["198.51.100.12/24"] });
const charlie = chosenServer("charlie", 3, { eth0: ["192.0.2.13/24"] });
const chosen = withServers({ ...emptyDraft, name: "webpair" }, [alpha, bravo]);
const names = (draft: Draft) => draft.networks.map(({ name }) => name);

test("private networks are proposed to carry the heartbeat first", () => {
  expect(names(chosen)).toEqual(["private", "public"]);
  expect(names({ ...chosen, networks: heartbeatNetworks(chosen) })).toEqual(["private", "public"]);
  expect(names({ ...chosen, networks: clientNetworks(chosen) })).toEqual(["public"]);
});

test("each node's plug is proposed to be its name, and what was entered stands", () => {
  expect(chosen.fencing.plugs).toEqual({ alpha: "alpha", bravo: "bravo" });
  const entered = { ...chosen, fencing: { ...chosen.fencing, plugs: { alpha: "outlet 1", bravo: "bravo" } } };
  expect(withServers(entered, [alpha, bravo, charlie]).fencing.plugs).toEqual({
    alpha: "outlet 1",
    bravo: "bravo",
    charlie: "charlie",
  });
});

test("going back over the same servers loses neither names nor priority nor the address", () => {
  const first = chosen.networks.map((network) => ({ ...network, name: `my-${network.name}` }));
  const entered = moveNetwork(
    { ...chosen, networks: first, address: { network: "my-public", address: "192.0.2.100" } },
    0,
    1,
  );
  expect(withServers(entered, [alpha, bravo])).toEqual(entered);
});

test("other servers on other networks reset the networks and the address", () => {
  const entered = { ...chosen, address: { network: "public", address: "192.0.2.100" } };
  const next = withServers(entered, [alpha, charlie]);
  expect(next.networks.map(({ subnet }) => subnet)).toEqual(["192.0.2.0/24"]);
  expect(next.address).toEqual({ network: "", address: "" });
  expect(next.name).toBe("webpair");
});

test("raising and lowering keeps every network, and back again is as before", () => {
  const by = fc.constantFrom<1 | -1>(1, -1);
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 1 }), by, (index, step) => {
      const moved = moveNetwork(chosen, index, step);
      expect(names(moved).sort()).toEqual(names(chosen).sort());
      const to = index + step;
      if (to >= 0 && to < 2) expect(moveNetwork(moved, to, step === 1 ? -1 : 1)).toEqual(chosen);
      else expect(moved).toEqual(chosen);
    }),
  );
});

test("the answers amount to a valid plan that names secrets and does not hold them", () => {
  const draft: Draft = {
    ...chosen,
    fencing: { ...chosen.fencing, maker: OTHER, type: "fence_ipmilan", parameters: { ip: "192.0.2.2" } },
    address: { network: "public", address: "192.0.2.100" },
  };
  const plan = clusterPlanSchema.parse(
    toPlan(draft, [alpha, bravo], { [FENCE_DEVICE]: { password: "s3cret" } }),
  );
  expect(plan.nodes.map(({ name, nodeId }) => [name, nodeId])).toEqual([
    ["alpha", 1],
    ["bravo", 2],
  ]);
  expect(plan.networks.map(({ name, priority }) => [name, priority])).toEqual([
    ["private", 1],
    ["public", 2],
  ]);
  expect(plan.fencing.devices).toEqual([
    {
      name: FENCE_DEVICE,
      type: "fence_ipmilan",
      parameters: { ip: "192.0.2.2" },
      secretParameters: ["password"],
      plugs: { alpha: "alpha", bravo: "bravo" },
    },
  ]);
  expect(plan.address).toEqual({ network: "public", address: "192.0.2.100" });
});

test("of servers with management boards each is fenced by its own", () => {
  const board = (ip: string) => ({ ip, username: "admin" });
  const boards = { alpha: board("192.0.2.21"), bravo: board("192.0.2.22") };
  const fencing = { ...chosen.fencing, maker: "dell", type: "fence_idrac", boards };
  const secrets = { "fence-alpha": { password: "a" }, "fence-bravo": { password: "b" } };
  const plan = clusterPlanSchema.parse(toPlan({ ...chosen, fencing }, [alpha, bravo], secrets));
  expect(plan.fencing.devices).toEqual(
    ["alpha", "bravo"].map((node, index) => ({
      name: `fence-${node}`,
      type: "fence_idrac",
      secretParameters: ["password"],
      parameters: { lanplus: "1", ip: `192.0.2.2${index + 1}`, username: "admin" },
      plugs: { [node]: node },
    })),
  );
});

test("without fencing there is no device, without an address none", () => {
  const draft = { ...chosen, fencing: { ...chosen.fencing, without: true, type: "fence_ipmilan" } };
  const plan = clusterPlanSchema.parse(toPlan(draft, [alpha, bravo], {}));
  expect(plan.fencing).toEqual({ enabled: false, devices: [] });
  expect(plan.address).toBeNull();
});

test("the answers to the questions of features go into the plan", () => {
  const draft = (names: string): Draft => ({ ...chosen, time: { follow: "sources", names } });
  expect(toPlan(chosen, [alpha, bravo], {}).time).toBeNull();
  expect(toPlan(draft("ntp.example.net 203.0.113.7"), [alpha, bravo], {}).time).toEqual({
    sources: ["ntp.example.net", "203.0.113.7"],
  });
});

test("a kept draft is understood again, one of another version or with something added is not", () => {
  expect(draftSchema.parse(JSON.parse(JSON.stringify(chosen)))).toEqual(chosen);
  expect(draftSchema.safeParse({ ...chosen, version: 2 }).success).toBe(false);
  expect(draftSchema.safeParse({ ...chosen, secrets: { password: "x" } }).success).toBe(false);
});

test.each(["", "1st", "web pair", "网络群集", "a".repeat(64), "<script>", "-x", "../etc"])(
  "the name %j is refused",
  (name) => expect(nameIsValid({ ...emptyDraft, name }, [])).toBe(false),
);

test("a name in use is refused, another taken", () => {
  expect(nameIsValid(chosen, ["webpair"])).toBe(false);
  expect(nameIsValid(chosen, ["dbpair"])).toBe(true);
});
