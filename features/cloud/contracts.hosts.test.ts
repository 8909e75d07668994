import { setTimeout as pause } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { providerIdSchema } from "@/features/cloud/protocol";
import { agentCases } from "@/features/cloud/testing/agent-cases";
import { contracts } from "@/features/cloud/testing/contracts";
import { LocalAgents } from "@/features/cloud/testing/local-agents";
import { until } from "@/lab/stand/until";

const SUCCESS = { code: 0, stderr: "" };

async function agentsAt(id: keyof typeof contracts): Promise<LocalAgents> {
  const agents = await LocalAgents.open(contracts[id]);
  onTestFinished(agents.standIn.close);
  return agents;
}

describe.concurrent.each(Object.entries(contracts))("the agents for %s", (id, contract) => {
  agentCases(providerIdSchema.parse(id), contract);
});

it.each([
  ["alibaba", "InstanceLockedForSecurity"],
  ["hetzner", "resource_limit_exceeded"],
] as const)("at %s, %s is not reported as a missing right", async (id, code) => {
  const agents = await agentsAt(id);
  agents.account.nextRequests = ["refuse"];
  expect(await agents.query("reach")).toEqual({ fault: "refused", detail: expect.stringContaining(code) });
});

it("a move at Alibaba Cloud waits while another change locks the route table", async () => {
  const agents = await agentsAt("alibaba");
  const locking = agents.account.change(() => until("a refused request", 30, async () => creations() > 0));
  const creations = () => agents.standIn.requests.filter((each) => each === "CreateRouteEntry").length;
  expect(await agents.move("alpha")).toMatchObject({ code: 0 });
  expect([locking.state, creations()]).toEqual(["done", 2]);
});

it("a token is not sent to a host name without TLS", async () => {
  const agents = await agentsAt("hetzner");
  const api_url = agents.standIn.url.replace("127.0.0.1", "localhost");
  expect(await agents.query("reach", { api_url })).toMatchObject({ fault: "insecure" });
  expect(agents.standIn.requests).toEqual([]);
});

it.each([
  [404, 1],
  [410, 12],
])(
  "a move outlasts an update of Azure's metadata service that answers %i for %i s",
  async (status, seconds) => {
    const agents = await agentsAt("azure");
    let end: number | undefined;
    agents.account.beforeMetadata = async () => {
      end ??= Date.now() + seconds * 1000;
      return Date.now() < end ? status : undefined;
    };
    expect(await agents.move("alpha", 60)).toMatchObject(SUCCESS);
  },
);

it("an Azure machine without an identity is named after one request", async () => {
  const agents = await agentsAt("azure");
  agents.account.beforeMetadata = async () => 400;
  expect(await agents.query("reach")).toMatchObject({ fault: "no-role" });
  expect(agents.standIn.requests).toHaveLength(1);
});

it("OpenStack's metadata service may take seconds to answer", async () => {
  const agents = await agentsAt("openstack");
  agents.account.beforeMetadata = () => pause(4000, undefined);
  expect(await agents.query("identify")).toMatchObject({ instance: agents.instances[0] });
});

it("fencing skips the graceful shutdown of a Google Cloud instance", async () => {
  const agents = await agentsAt("google");
  agents.account.get("bravo").traits.add("graceful-shutdown");
  expect(await agents.fence("off", { power_timeout: "8" })).toMatchObject(SUCCESS);
});

it("an OpenStack port without port security takes an address without a pair", async () => {
  const agents = await agentsAt("openstack");
  agents.account.get("alpha").traits.add("no-port-security");
  await agents.move("bravo");
  expect(await agents.move("alpha", 8)).toMatchObject(SUCCESS);
  expect(agents.account.holdersOf(agents.address)).toEqual([]);
  expect(await agents.monitor()).toMatchObject(SUCCESS);
  await agents.move("bravo");
  expect(await agents.monitor()).toMatchObject({ code: 1 });
});

it.each([
  ["azure", /routeTables/],
  ["hetzner", /servers\/100$/],
] as const)("an address monitor at %s costs one request to the API", async (id, request) => {
  const agents = await agentsAt(id);
  await agents.move("alpha");
  agents.standIn.requests.length = 0;
  expect(await agents.monitor()).toMatchObject(SUCCESS);
  expect(agents.standIn.requests.filter((each) => !each.includes("/metadata/"))).toEqual([
    expect.stringMatching(request),
  ]);
});

it("Azure's maintenance can be approved unless it also affects another machine", async () => {
  const agents = await agentsAt("azure");
  const at = Date.UTC(2031, 0, 2);
  agents.account.get("alpha").maintenanceAt = new Date(at);
  expect((await agents.query("watch")).events).toEqual([
    { kind: "Reboot", at, approvalId: "alpha-0" },
    { kind: "Freeze", at, pauseSeconds: 5 },
  ]);
  for (const event of ["alpha-0", "alpha-2"]) await agents.query("approve", {}, undefined, event);
  expect(agents.account.approved).toEqual(["alpha-0"]);
});
