import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CLOUD_FENCE_TYPE } from "@/features/cloud/protocol";
import { Account } from "@/features/cloud/testing/account";
import { agentCases } from "@/features/cloud/testing/agent-cases";
import { awsContract } from "@/features/cloud/testing/aws-contract";
import { routedAddress } from "@/features/cloud/testing/cloud-lab";
import { contracts } from "@/features/cloud/testing/contracts";
import { primitive } from "@/features/cloud/testing/debian-agents";
import { LocalAgents } from "@/features/cloud/testing/local-agents";
import { type Moto, motoPackages, startMoto, textOf } from "@/features/cloud/testing/moto";
import { type MakeContract, openStandIn } from "@/features/cloud/testing/stand-in";
import type { Lab } from "@/lab/lab";
import { requireNoMetadataRoute } from "@/lab/metadata-routes";
import { openLab } from "@/lab/open-lab";
import { installPackage } from "@/lab/stand/installed-console";

let lab: Lab;
let moto: Moto;
const aws =
  (method: string): MakeContract =>
  (account, url) =>
    awsContract(moto, method)(account, url);

beforeAll(async () => {
  lab = await openLab({
    name: `cloud-agents-${process.pid}`,
    servers: 2,
    suite: "trixie",
    packages: { alpha: motoPackages },
  });
  for (const host of lab.hosts) {
    await requireNoMetadataRoute(host);
    await installPackage(lab, host, "dist/agent/understudy-agent.deb");
  }
  moto = await startMoto(lab.host("alpha"));
});
afterAll(() => lab?.down());

it.each(Object.entries({ ...contracts, aws: aws("route") }))(
  "the address agent starts, monitors and stops at %s",
  async (_name, contract) => {
    const account = new Account(
      Object.fromEntries(lab.hosts.map(({ name, addresses }) => [name, addresses.public])),
    );
    const standIn = await openStandIn(contract, account, lab.gateway);
    onTestFinished(standIn.close);
    const address = routedAddress(lab, 1);
    const device = primitive("cloud", `class="stonith" type="${CLOUD_FENCE_TYPE}"`, {
      ...standIn.settings,
      address_range: `${address}/32`,
    });
    for (const host of lab.hosts)
      await host.writeFile(
        "/run/cib.xml",
        (await host.run(["cibadmin", "--empty"])).replace("<resources/>", `<resources>${device}</resources>`),
      );
    const expectExit = async (node: string, action: string, code: number, ip = address) => {
      const argv = [
        "env",
        "CIB_file=/run/cib.xml",
        `OCF_RESKEY_ip=${ip}`,
        "/usr/lib/ocf/resource.d/understudy/cloud-address",
        action,
      ];
      const result = await lab.host(node).exec(argv, { timeoutMs: 180_000 });
      expect(result.code, `${action} on ${node}: ${result.stderr}`).toBe(code);
    };
    await expectExit("alpha", "monitor", 7);
    await expectExit("alpha", "validate-all", 6, routedAddress(lab, 2));
    expect(standIn.requests).toEqual([]);
    await expectExit("alpha", "start", 0);
    await expectExit("alpha", "monitor", 0);
    await expectExit("bravo", "start", 0);
    expect(account.holdersOf(address)).toEqual(["bravo"]);
    await expectExit("alpha", "monitor", 1);
    // Without the API, a running address stays and can be stopped. None starts.
    account.isRevoked = true;
    await expectExit("bravo", "monitor", 0);
    for (const node of ["alpha", "bravo"]) await expectExit(node, "stop", 0);
    await expectExit("alpha", "start", 1);
    for (const host of lab.hosts) expect(await host.run(["ip", "address"])).not.toContain(address);
    expect(standIn.violations).toEqual([]);
  },
);

describe.each(["route", "secondary"])("the agents for aws with the method %s", (method) => {
  agentCases("aws", aws(method));
});

it("the check names an instance that would drop routed packets", async () => {
  const agents = await LocalAgents.open(aws("route"));
  onTestFinished(agents.standIn.close);
  await moto.ask({
    Action: "ModifyInstanceAttribute",
    InstanceId: agents.account.get("alpha").id,
    "SourceDestCheck.Value": "true",
  });
  expect(await agents.query("check")).toMatchObject({ fault: "no-forwarding" });
});

// Last, because moto verifies every signature from here on.
it("moto accepts the proposed policy and the agents' signature, and refuses a wrong key", async () => {
  const agents = await LocalAgents.open(aws("route"));
  onTestFinished(agents.standIn.close);
  const iam = (Action: string, more = {}) =>
    moto.ask({ Action, UserName: "node", Version: "2010-05-08", ...more }, "iam");
  await iam("CreateUser");
  await iam("PutUserPolicy", { PolicyName: "node", PolicyDocument: agents.policy });
  const [, key] = await iam("CreateAccessKey");
  await fetch(`${moto.url}/moto-api/reset-auth`, { method: "POST", body: "0" });
  const settings = { api_url: moto.url, client_id: textOf(key, "AccessKeyId") };
  expect(await agents.query("reach", { ...settings, secret: textOf(key, "SecretAccessKey") })).toEqual({});
  expect(await agents.query("reach", { ...settings, secret: "wrong" })).toMatchObject({
    fault: "credentials",
  });
});
