import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Writer } from "@/features/service-protection/testing/writer";
import { editsOf, firstChoices } from "@/features/up-to-date/model/offers";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { plainPair } from "@/lab/plain-server/plain-pair";
import { shopLedger } from "@/lab/plain-server/shop";
import type { ConsoleClient } from "@/lab/stand/console-client";
import { bootIdOf } from "@/lab/stand/console-machine";
import { ConsoleProcess } from "@/lab/stand/console-process";
import { until } from "@/lab/stand/until";
import { buildRelease } from "@/released/build-release";
import { protectShop, SHOP, shopAddress } from "@/released/protect-shop";
import { releasesWith } from "@/released/snapshot";

describe.each(releasesWith("pair.json.br"))(
  "a service that %s protected",
  { timeout: 900_000 },
  (release) => {
    let lab: Lab;
    let dataDir: string;
    let server: ConsoleProcess;
    let client: ConsoleClient;
    let clusterId: string;
    let first: LabHost;
    let second: LabHost;
    let writer: Writer;

    beforeAll(async () => {
      const { program, Client } = await buildRelease(release);
      lab = await openLab({ ...plainPair, name: `update-service-${process.pid}` });
      dataDir = await mkdtemp(join(tmpdir(), "understudy-update-"));
      await chmod(dataDir, 0o755); // Postgres runs as another user and needs to enter it.
      server = await ConsoleProcess.start({ dataDir, address: lab.gateway, program });
      client = new Client(server.url);
      await client.signIn("admin", server.password);
      [first, second] = [lab.host("alpha"), lab.host("bravo")];
      await protectShop({ lab, client }, [first, second]);
      clusterId = Object.keys((await client.state()).clusters)[0] ?? "";
      writer = new Writer(shopLedger, shopAddress(lab));
    }, 1_800_000);

    afterAll(async () => {
      writer?.stop();
      await server?.stop();
      await lab?.down();
      if (dataDir) await rm(dataDir, { recursive: true, force: true });
    }, 120_000);

    const verdict = async () => (await client.state()).clusters[clusterId]?.verdicts[SHOP];
    const waitVerdict = (wanted: object) =>
      expect.poll(verdict, { timeout: 300_000, interval: 1000 }).toMatchObject(wanted);

    async function expectServedBy(host: LabHost): Promise<void> {
      await until(`${host.name} has the address`, 240, async () =>
        (await host.run(["ip", "address"])).includes(`${shopAddress(lab)}/`),
      );
      expect(await writer.lostAt(shopAddress(lab))).toEqual([]);
    }

    it("is not protected after its agents were updated, and the button is Bring Up to Date", async () => {
      await server.stop();
      server = await ConsoleProcess.start({ dataDir, address: lab.gateway, agentPort: server.agentPort });
      client = await server.signIn();
      await waitVerdict({ answer: "no", remedy: { do: "bring-up-to-date" } });
      await client.waitForState("the last update has ended", 120, ({ operations }) =>
        Object.values(operations).every(({ state }) => state !== "accepted" && state !== "running"),
      );
      await expectServedBy(first);
    });

    it("moves without a reset when the owner's cluster service is stopped", async () => {
      const boot = await bootIdOf(first);
      await client.operate({ type: "node.stop-service", clusterId, node: first.name }, { seconds: 300 });
      await expectServedBy(second);
      await client.operate({ type: "node.start-service", clusterId, node: first.name }, { seconds: 300 });
      expect(await bootIdOf(first)).toBe(boot);
      await client.waitForState("both copies are current", 240, ({ clusters }) =>
        clusters[clusterId]?.replicatedDisks.every(({ state }) => state === "protected"),
      );
    });

    it("is protected after Bring Up to Date", async () => {
      const proposals = await client.call("getSpeedProposals", { params: { id: clusterId } });
      const edits = editsOf(proposals, firstChoices(proposals));
      await client.operate(
        { type: "configuration.change", clusterId, expectedRevision: proposals.revision, edits },
        { seconds: 400 },
      );
      await waitVerdict({ answer: "yes" });
      await expectServedBy(second);
      expect((await client.state()).clusters[clusterId]?.failures).toEqual([]);
    });

    it("leaves a node without the clients' cable, and survives a crash, with every write", async () => {
      await second.unplug("public");
      await expectServedBy(first);
      await second.plug("public");
      await waitVerdict({ answer: "yes" });
      await first.crash();
      await expectServedBy(second);
    });
  },
);
