import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import type { AuditEntry } from "@/protocol/audit";
import type { JoinToken } from "@/protocol/join-tokens";
import { sampleHost } from "@/server/clusters/sample-reports";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

describe("a join token", { timeout: 30_000 }, () => {
  const scene = consoleWithAgents();
  const { asOwner, state, operate, joinSecret, joinWith, joinServer, joinCluster, connectAgent } = scene;
  let shop: string;
  let bank: Awaited<ReturnType<typeof joinCluster>>;
  beforeAll(async () => {
    shop = (await joinCluster()).clusterId;
    const definition = { ...triedDefinition(), name: "Bank" };
    bank = await joinCluster({ definition, hostPrefix: "bank-" });
  }, 60_000);

  const outcome = (secret: string, hostname: string, machineId?: string) =>
    joinWith(secret, hostname, machineId).then(
      () => "joined",
      (error: Error) => error.message,
    );
  const listed = async (id: string): Promise<JoinToken | undefined> =>
    (await scene.read("join-tokens")).find((each: JoinToken) => each.id === id);
  const joinings = async (): Promise<AuditEntry[]> => (await scene.read("audit?action=server.join")).entries;

  it("joins exactly as many servers as it allows, also at the same time, and lists them", async () => {
    const { id, secret } = await joinSecret({ uses: 5 });
    const all = await Promise.all(Array.from({ length: 12 }, (_, i) => outcome(secret, `many-${i}`)));
    expect(all.filter((each) => each === "joined")).toHaveLength(5);
    expect(all.filter((each) => each === "join.token-used")).toHaveLength(7);
    const token = await listed(id);
    expect(token).toMatchObject({ uses: 5, usesLeft: 0, createdBy: "admin", clusterId: null });
    const { servers } = await state();
    const names = (Object.values(servers) as { hostname: string }[]).map(({ hostname }) => hostname);
    expect(token?.usedBy.sort()).toEqual(names.filter((name) => name.startsWith("many-")).sort());
  });

  it("holds for as long as was asked for, and then no longer, whatever uses it has left", async () => {
    const { id, secret } = await joinSecret({ uses: 9, validMinutes: 8 * 60 });
    const { createdAt = 0, expiresAt = 0 } = (await listed(id)) ?? {};
    expect(expiresAt - createdAt).toBe(8 * 3600_000);
    const passed = { expiresAt: new Date(Date.now() - 1) };
    await scene.prisma.joinToken.update({ where: { id }, data: passed });
    expect(await outcome(secret, "late")).toBe("join.token-expired");
    expect(await listed(id)).toMatchObject({ usesLeft: 9 });
  });

  it("is listed for as long as it can be used, however old it is", async () => {
    const { id } = await joinSecret({ validMinutes: 7 * 24 * 60 });
    const createdAt = new Date(Date.now() - 3 * 24 * 3600_000);
    await scene.prisma.joinToken.update({ where: { id }, data: { createdAt } });
    expect(await listed(id)).toBeDefined();
    await scene.prisma.joinToken.update({ where: { id }, data: { usesLeft: 0 } });
    expect(await listed(id)).toBeUndefined();
  });

  it("joins no server after it was withdrawn, even with uses left", async () => {
    const { id, secret } = await joinSecret({ uses: 3 });
    expect(await outcome(secret, "in-time")).toBe("joined");
    expect(await listed(id)).toMatchObject({ usesLeft: 2, usedBy: ["in-time"] });
    expect((await asOwner("DELETE", `join-tokens/${id}`)).status).toBe(200);
    expect(await outcome(secret, "too-late")).toBe("join.token-unknown");
  });

  describe("for one cluster", () => {
    const node = (serverId: string, clusterId: string) => {
      const type = "cluster.add-node";
      return { type, clusterId, serverId, interfaces: {}, plugs: {} };
    };

    it("joins servers that no other cluster may have, as node or witness", async () => {
      const { secret } = await joinSecret({ clusterId: shop });
      const { serverId } = await joinWith(secret, "for-shop");
      const { servers } = await state();
      expect(servers[serverId]).toMatchObject({ joinedFor: shop, clusterId: null });
      const witness = { serverId, address: "192.0.2.77" };
      const edits = [{ type: "set-witness", witness }];
      const asWitness = (clusterId: string) => ({
        type: "configuration.change",
        clusterId,
        expectedRevision: 1,
        edits,
      });
      const refused = [
        [node(serverId, bank.clusterId), "serverId"],
        [{ type: "cluster.adopt", serverIds: [serverId] }, "serverIds.0"],
        [asWitness(bank.clusterId), "edits.0.witness.serverId"],
      ] as const;
      for (const [asked, field] of refused) {
        const { status, body } = await operate(asked);
        expect([status, body.code, body.detail.fields]).toEqual([
          422,
          "server.joined-for-other",
          { [field]: "server.joined-for-other" },
        ]);
      }
      // Of its own cluster something else is wrong with them at most.
      for (const asked of [node(serverId, shop), asWitness(shop)])
        expect((await operate(asked)).body.code).not.toBe("server.joined-for-other");
    });

    it("refuses a server of another cluster by that cluster's name, and is not used up by it", async () => {
      const { id, secret } = await joinSecret({ clusterId: shop });
      const [member = ""] = bank.servers;
      const { hostname } = (await state()).servers[member];
      const machineId = "d".repeat(32);
      const agent = await connectAgent(bank.identities[0]);
      await agent.emitWithAck("report", { sequence: 1, view: null, host: { ...sampleHost(1), machineId } });
      agent.close();
      expect(await outcome(secret, hostname, machineId)).toBe("join.other-cluster");
      expect(await listed(id)).toMatchObject({ usesLeft: 1 });
      const [refusal] = await joinings();
      expect(refusal).toMatchObject({ outcome: "refused", problem: "join.other-cluster", subject: hostname });
    });

    it("releases a server that joins again with a line for any cluster", async () => {
      const { serverId } = await joinWith((await joinSecret({ clusterId: shop })).secret, "moves");
      expect((await operate(node(serverId, bank.clusterId))).body.code).toBe("server.joined-for-other");
      await joinServer("moves");
      expect((await operate(node(serverId, bank.clusterId))).body.code).not.toBe("server.joined-for-other");
    });

    it("is void with its cluster, and who joined by it is free", async () => {
      const definition = { ...triedDefinition(), name: "Passing" };
      const { clusterId } = await joinCluster({ definition, hostPrefix: "passing-" });
      const { secret } = await joinSecret({ clusterId, uses: 2 });
      const { serverId } = await joinWith(secret, "left-over");
      await scene.tested.parts.clusters.remove(clusterId);
      expect(await outcome(secret, "too-late-for-it")).toBe("join.token-unknown");
      const { servers } = await state();
      expect(servers[serverId]).toMatchObject({ joinedFor: null });
      const row = await scene.prisma.server.findUnique({ where: { id: serverId } });
      expect(row?.joinedForId).toBeNull();
    });

    it("is not made for one that is not there", async () => {
      const { status, body } = await asOwner("POST", "join-tokens", { clusterId: randomUUID() });
      expect([status, body.code, body.detail.fields]).toEqual([
        404,
        "cluster.unknown",
        { clusterId: "cluster.unknown" },
      ]);
    });
  });

  it("is named by the audit with every server that joins by it, and from where", async () => {
    const { id, secret } = await joinSecret({ clusterId: shop });
    await joinWith(secret, "recorded");
    expect((await joinings())[0]).toMatchObject({
      user: null,
      subject: "recorded",
      clusterId: shop,
      outcome: "succeeded",
      problem: null,
      values: JSON.stringify({ line: { id, madeBy: "admin" } }),
      address: expect.stringMatching(/127\.0\.0\.1/),
    });
    await outcome(secret, "again");
    expect((await joinings())[0]).toMatchObject({ outcome: "refused", problem: "join.token-used" });
    const rows = JSON.stringify(await scene.prisma.auditEntry.findMany());
    expect(rows).not.toContain(secret);
  });
});
