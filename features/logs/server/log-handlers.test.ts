import { randomBytes } from "node:crypto";
import { strFromU8, unzipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { SecretSearch } from "@/lab/stand/secret-search";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";
import { standInNodes } from "@/server/testing/stand-in-nodes";

const DEVICE = "Power";
const planted = `planted "${randomBytes(9).toString("base64url")}" & <more>`;
const unknown = `unknown-${randomBytes(9).toString("base64url")}`;

describe("logs of a cluster of which one node answers", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let owner: string;
  let clusterId: string;
  let nodes: Awaited<ReturnType<typeof standInNodes>>;
  const [answering = "", silent = ""] = triedDefinition().nodes.map(({ name }) => name);
  const asked: unknown[] = [];

  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    owner = await tested.signIn();
    const definition = { ...triedDefinition(), secretParameters: { [DEVICE]: ["password"] } };
    const joined = await joinedCluster(tested, owner, { definition });
    clusterId = joined.clusterId;
    await tested.parts.clusters.save(clusterId, {
      definition: tested.parts.clusters.require(clusterId).definition,
      author: "root",
      reason: "test",
      secrets: { [DEVICE]: { password: planted } },
      expectedRevision: 1,
      creationOperationId: null,
    });
    const line = { source: "pacemaker", level: "error", program: "pacemaker-fenced", resource: null };
    const texts = [`login with ${planted} failed`, `fence_x passwd=${unknown}`, "third"];
    const lines = texts.map((text, index) => ({ ...line, text, key: `j${index}`, at: 10_000 + index }));
    const readLogs = (input: unknown) => {
      asked.push(input);
      return { lines, cut: false };
    };
    const first = { clusterId, identities: joined.identities.slice(0, 1) };
    const clock = { offsetMs: 4000, roundTripMs: 1 };
    nodes = await standInNodes(tested, first, { clock }, { "logs.read": readLogs });
  }, 60_000);
  afterAll(async () => {
    nodes?.close();
    await tested?.stop();
  });

  const get = (path: string) => tested.call("GET", `/api/v1/clusters/${clusterId}/${path}`, owner);
  const file = (path: string) =>
    fetch(`${tested.url}/api/v1/clusters/${clusterId}/${path}`, { headers: { cookie: owner } });

  it("have true times, masked secrets, and the name of the node that is missing", async () => {
    const { status, body } = await get("logs?from=5000&to=7000");
    expect(status).toBe(200);
    expect(body.lines.map(({ at }: { at: number }) => at)).toEqual([6000, 6001, 6002]);
    expect(JSON.stringify(body)).not.toContain(planted);
    expect(JSON.stringify(body)).not.toContain(unknown);
    expect(body.lines[2]).toMatchObject({ node: answering, text: "third" });
    const missing = Object.fromEntries(
      body.nodes.map(({ node, missing: why }: { node: string; missing: { code: string } | null }) => [
        node,
        why?.code,
      ]),
    );
    expect(missing).toMatchObject({ [answering]: undefined, [silent]: "agent.not-connected" });
    // Asked by the node's own clock, and from a little earlier.
    expect(asked.at(-1)).toMatchObject({ from: 0, to: 11_000 });
  });

  it("are refused with a filter that makes no sense, and to viewers", async () => {
    expect((await get("logs?level=loud")).status).toBe(400);
    expect((await get("logs?limit=1000000")).status).toBe(400);
    const viewer = await tested.addPerson(owner, "ann", { console: "viewer", clusters: {} });
    expect((await tested.call("GET", `/api/v1/clusters/${clusterId}/logs`, viewer)).status).toBe(403);
  });

  it("are a text file that says what is missing", async () => {
    const answer = await file("logs/export");
    expect(answer.headers.get("content-type")).toBe("text/plain; charset=utf-8");
    const text = await answer.text();
    expect(text).toContain(`# ${silent}: its lines are missing.`);
    expect(text).toContain(`1970-01-01T00:00:06.002Z ${answering} error pacemaker-fenced: third`);
  });

  it("are in the support bundle, which holds no planted secret in any spelling", async () => {
    const answer = await file("support-bundle");
    expect(answer.headers.get("content-disposition")).toMatch(/^attachment; filename=".*-support-.*\.zip"$/);
    const files = unzipSync(new Uint8Array(await answer.arrayBuffer()));
    const texts = Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, strFromU8(bytes)]));
    expect(Object.keys(texts)).toEqual(
      expect.arrayContaining([
        `logs/${answering}.txt`,
        `logs/${silent}.txt`,
        "configuration/cib.xml",
        "history.json",
      ]),
    );
    expect(texts[`logs/${answering}.txt`]).toContain("third");
    expect(texts["configuration/cib.xml"]).toContain(DEVICE);
    expect(JSON.parse(texts["state/cluster.json"] ?? "").id).toBe(clusterId);
    const search = new SecretSearch();
    search.plant("a fence device's secret", planted);
    search.plant("an unknown secret", unknown);
    search.plant("canary", "configuration/");
    const found = Object.values(files).flatMap((bytes) => [...search.in(Buffer.from(bytes))]);
    expect(found).toEqual(["canary (as it is)"]);
  });
});
