import { beforeEach, describe, expect, it, vi } from "vitest";
import { type Identity, readIdentity, writeIdentity } from "@/agent/join/identity";
import { makeKeyAndRequest } from "@/agent/join/key-pair";
import { isDue, renewCertificate } from "@/agent/renewal/renew-certificate";
import { temporaryFolder } from "@/agent/testing/files";
import { AGENT_CERTIFICATE_DAYS } from "@/protocol/renewal";
import { issueAgentCertificate, makeAuthority } from "@/server/identity/certificates";

const DAY_MS = 24 * 3600_000;
const serverId = "00000000-0000-4000-8000-000000000001";

describe("an agent's certificate", () => {
  let directory: string;
  let authority: Awaited<ReturnType<typeof makeAuthority>>;
  let identity: Identity;
  beforeEach(async () => {
    directory = temporaryFolder();
    authority = await makeAuthority();
    const { key, request } = await makeKeyAndRequest("alpha");
    const certificate = await issueAgentCertificate(authority, request, serverId);
    const console = { host: "127.0.0.1", port: 1 };
    identity = { console, serverId, key, certificate, ca: authority.certificatePem };
    await writeIdentity(identity, directory);
  });

  it("is renewed a month after it was given, and at once where it holds longer than any is given today", () => {
    const now = Date.now();
    expect(isDue(identity.certificate, now)).toBe(false);
    expect(isDue(identity.certificate, now + 29 * DAY_MS)).toBe(false);
    expect(isDue(identity.certificate, now + 31 * DAY_MS)).toBe(true);
    expect(isDue(identity.certificate, now + 2 * AGENT_CERTIFICATE_DAYS * DAY_MS)).toBe(true);
    expect(isDue(identity.certificate, now - 100 * DAY_MS)).toBe(true);
  });

  it("is kept with its new key before the agent comes with them", async () => {
    const renew = (request: string) => issueAgentCertificate(authority, request, serverId);
    const reconnectAs = vi.fn();
    const renewed = await renewCertificate(identity, { renew, reconnectAs }, directory);
    expect(renewed.key).not.toBe(identity.key);
    expect(await readIdentity(directory)).toEqual(renewed);
    expect(reconnectAs.mock.calls).toEqual([[renewed]]);
  });

  it.each([
    [
      "of another authority",
      async (request: string) => issueAgentCertificate(await makeAuthority(), request, serverId),
    ],
    ["of another server", (request: string) => issueAgentCertificate(authority, request, "another")],
    [
      "of another key",
      async () => issueAgentCertificate(authority, (await makeKeyAndRequest("x")).request, serverId),
    ],
    ["that is none", async () => "nothing"],
  ])("is not taken from an answer %s: all stays as it is", async (_what, renew) => {
    const reconnectAs = vi.fn();
    await expect(renewCertificate(identity, { renew, reconnectAs }, directory)).rejects.toThrow();
    expect(await readIdentity(directory)).toEqual(identity);
    expect(reconnectAs).not.toHaveBeenCalled();
  });
});
