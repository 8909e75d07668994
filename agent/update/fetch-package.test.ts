import { createHash, randomBytes } from "node:crypto";
import { afterAll, describe, expect, it } from "vitest";
import { openJoinedConsole, openStandInConsole } from "@/agent/testing/stand-in-console";
import { fetchPackage } from "@/agent/update/fetch-package";

const refusal = (code: string) => expect.objectContaining({ problem: expect.objectContaining({ code }) });

const { standIn, identity } = await openJoinedConsole();
afterAll(() => standIn.close());

describe("the agent's package is fetched", () => {
  const content = randomBytes(300_000);
  const told = {
    packageDigest: createHash("sha256").update(content).digest("hex"),
    packageBytes: content.length,
  };
  const fetch = (wanted = told, as = identity) => fetchPackage(as, "deb", wanted, AbortSignal.timeout(5000));

  it("whole, with this server's certificate", async () => {
    standIn.state.package = content;
    expect((await fetch()).equals(content)).toBe(true);
    expect(standIn.state.packageAskedBy.at(-1)).toBe(identity.serverId);
  });

  it("and refused if it is another file, or shorter or longer than announced", async () => {
    const changed = Buffer.from(content);
    changed[7] = (changed[7] ?? 0) ^ 1;
    for (const other of [changed, content.subarray(1), Buffer.concat([content, content])]) {
      standIn.state.package = other;
      await expect(fetch()).rejects.toEqual(refusal("agent.package-differs"));
    }
  });

  it("only from the console whose CA was stored at joining", async () => {
    standIn.state.package = content;
    const other = await openStandInConsole();
    other.state.package = content;
    const port = Number(other.address.split(":")[1]);
    const elsewhere = { ...identity, console: { host: "127.0.0.1", port } };
    await expect(fetch(told, elsewhere)).rejects.toEqual(refusal("agent.package-unreachable"));
    expect(other.state.packageAskedBy).toEqual([]);
    other.close();
  });

  it("or it is said why not", async () => {
    standIn.state.package = null;
    await expect(fetch()).rejects.toThrow(/answers 503/);
  });
});
