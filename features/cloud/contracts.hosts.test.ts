import { describe, expect, it, onTestFinished } from "vitest";
import { providerIdSchema } from "@/features/cloud/protocol";
import { agentCases } from "@/features/cloud/testing/agent-cases";
import { alibabaSignature } from "@/features/cloud/testing/alibaba-contract";
import { contracts } from "@/features/cloud/testing/contracts";
import { LocalAgents } from "@/features/cloud/testing/local-agents";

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

it("a token is not sent to a host name without TLS", async () => {
  const agents = await LocalAgents.open(contracts.hetzner);
  onTestFinished(agents.standIn.close);
  const api_url = agents.standIn.url.replace("127.0.0.1", "localhost");
  expect(await agents.query("reach", { api_url })).toMatchObject({ fault: "insecure" });
  expect(agents.standIn.requests).toEqual([]);
});
