// Long test: it installs and runs real applications on its hosts.
import { describe, expect, it, onTestFinished } from "vitest";
import { providerIdSchema } from "@/features/cloud/protocol";
import { agentCases } from "@/features/cloud/testing/agent-cases";
import { alibabaSignature } from "@/features/cloud/testing/alibaba-contract";
import { contracts } from "@/features/cloud/testing/contracts";
import { LocalAgents } from "@/features/cloud/testing/local-agents";
import { until } from "@/lab/stand/until";

describe.concurrent.each(Object.entries(contracts))("the agents for %s", (id, contract) => {
  agentCases(providerIdSchema.parse(id), contract);
});

it("the stand-in for Alibaba Cloud signs like the provider's documented example", () => {
  const example = {
    ...{ AccessKeyId: "testid", Action: "DescribeRegions", Format: "XML", Version: "2014-05-26" },
    ...{ SignatureMethod: "HMAC-SHA1", SignatureVersion: "1.0", Timestamp: "2016-02-23T12:46:24Z" },
    SignatureNonce: "3ee8c1b8-83d3-44af-a94f-4e0ad82fd6cf",
  };
  expect(alibabaSignature(example, "testsecret")).toBe("OLeaidS1JvxuMvnyHOwuJ+uX5qY=");
});

it.each([
  ["alibaba", "InstanceLockedForSecurity"],
  ["hetzner", "resource_limit_exceeded"],
] as const)("at %s, %s is not reported as a missing right", async (id, code) => {
  const agents = await LocalAgents.open(contracts[id]);
  onTestFinished(agents.standIn.close);
  agents.account.nextRequests = ["refuse"];
  expect(await agents.query("reach")).toEqual({ fault: "refused", detail: expect.stringContaining(code) });
});

it("a move at Alibaba Cloud waits while another change locks the route table", async () => {
  const agents = await LocalAgents.open(contracts.alibaba);
  onTestFinished(agents.standIn.close);
  const locking = agents.account.change(() => until("a refused request", 30, async () => creations() > 0));
  const creations = () => agents.standIn.requests.filter((each) => each === "CreateRouteEntry").length;
  expect(await agents.move("alpha")).toMatchObject({ code: 0 });
  expect([locking.state, creations()]).toEqual(["done", 2]);
});

it("a token is not sent to a host name without TLS", async () => {
  const agents = await LocalAgents.open(contracts.hetzner);
  onTestFinished(agents.standIn.close);
  const api_url = agents.standIn.url.replace("127.0.0.1", "localhost");
  expect(await agents.query("reach", { api_url })).toMatchObject({ fault: "insecure" });
  expect(agents.standIn.requests).toEqual([]);
});
