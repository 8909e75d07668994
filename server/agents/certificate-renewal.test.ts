import { describe, expect, it } from "vitest";
import { ServerRegistry } from "@/server/agents/server-registry";
import { derOf, expiryOf, fingerprintOf } from "@/server/identity/certificates";
import { makeRequest } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

describe("the console, asked by an agent for its next certificate", { timeout: 30_000 }, () => {
  const scene = consoleWithAgents();
  const { joinServer, connectAgent } = scene;

  it("renews it: the one before holds until the new one was shown, and never after", async () => {
    const identity = await joinServer("renewed");
    const before = await connectAgent(identity);
    const { keyPem, requestPem } = await makeRequest();
    const { certificate } = await before.emitWithAck("renew", { certificateRequest: requestPem });
    before.close();
    // It may have been lost on the way to the agent's disk.
    const again = await connectAgent(identity);
    again.close();
    const renewed = { keyPem, certificatePem: certificate };
    (await connectAgent(renewed)).close();
    await expect(connectAgent(identity)).rejects.toThrow();
    (await connectAgent(renewed)).close();
    const row = await eventually("written down", () =>
      scene.prisma.server.findFirst({
        where: { id: identity.serverId, nextFingerprint: null },
      }),
    );
    expect(row.certificateFingerprint).toBe(fingerprintOf(derOf(certificate)));
    expect(row.certificateExpiresAt.getTime()).toBe(expiryOf(certificate).getTime());
  });

  it("does not renew an old certificate after its server joined again", async () => {
    const { authority, database } = scene.tested.parts;
    const servers = await ServerRegistry.open(database, {
      ...authority,
      // While the next certificate is made, the server joins again.
      async issue(request, id) {
        const issued = await authority.issue(request, id);
        if (!joinsAgain) return issued;
        joinsAgain = false;
        await servers.join(await joining(), server);
        return issued;
      },
    });
    const joining = async () => ({
      hostname: "twice-joined",
      machineId: null,
      joinedForId: null,
      certificateRequest: (await makeRequest()).requestPem,
    });
    let joinsAgain = false;
    const { server } = await servers.join(await joining());
    joinsAgain = true;
    const { requestPem } = await makeRequest();
    await expect(servers.renew(server.id, requestPem)).rejects.toThrow("was replaced");
    const row = await database.prisma.server.findUniqueOrThrow({ where: { id: server.id } });
    expect([row.nextFingerprint, servers.get(server.id)?.nextFingerprint]).toEqual([null, null]);
    expect(servers.get(server.id)?.certificateFingerprint).toBe(row.certificateFingerprint);
    expect(row.certificateFingerprint).not.toBe(server.certificateFingerprint);
  });

  it("renews nothing for a request that will not do, nor for another server than the one that asks", async () => {
    const [identity, other] = [await joinServer("asks"), await joinServer("is-not-asked")];
    const socket = await connectAgent(identity);
    for (const certificateRequest of ["nothing", "", "x".repeat(9000)])
      await expect(socket.timeout(300).emitWithAck("renew", { certificateRequest })).rejects.toThrow();
    const { keyPem, requestPem } = await makeRequest(other.serverId);
    const { certificate } = await socket.emitWithAck("renew", { certificateRequest: requestPem });
    const forged = await connectAgent({ keyPem, certificatePem: certificate });
    await eventually("the one who asked is replaced", () => !socket.connected);
    forged.close();
    (await connectAgent(other)).close();
  });
});
