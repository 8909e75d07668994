import { describe, expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import { withNode } from "@/compiler/editing/edit-nodes";
import { withoutWitness, withWitness } from "@/compiler/editing/edit-witness";
import type { Definition } from "@/protocol/definition";
import { ProblemError } from "@/protocol/problem";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { OperationRun } from "@/server/operations/engine/operation-run";
import { evictNode } from "@/server/operations/executors/evict-node";
import { putBack } from "@/server/operations/executors/settle-drift";

const witness = { name: "witness", serverId: ALPHA.replace(/..$/, "77") };
const witnessed = withWitness(sampleDefinition, { serverId: witness.serverId, address: "203.0.113.7" });
const withIt = compile(witnessed, "masked").corosyncConf;
const without = compile(sampleDefinition, "masked").corosyncConf;
const trio = withNode(witnessed, {
  node: { name: "gamma", nodeId: 3, serverId: ALPHA.replace(/..$/, "99"), description: "", paused: null },
  interfaces: {
    Public: { adapter: "pub0", address: "192.0.2.13" },
    Private: { adapter: "priv0", address: "198.51.100.13" },
  },
  plugs: { Power: "3" },
});
const conf = (each: Definition) => compile(each, "masked").corosyncConf;

interface Situation {
  definition?: Definition;
  files: Record<string, string>;
  /** A server that is off. */
  away?: string;
  failsOnce?: string;
  betaStopped?: boolean;
  /** The nodes that have the witness's vote. */
  withVote?: string[];
  isShared?: boolean;
  cannotSave?: boolean;
  isUnregistered?: boolean;
}

/** Servers that keep their corosync.conf from one operation to the next. */
function cluster({ definition = witnessed, files, away, failsOnce, betaStopped, ...about }: Situation) {
  const nameOf = (id: string) => definition.nodes.find(({ serverId }) => serverId === id)?.name ?? "witness";
  const nodes: Record<string, { state: string; agent?: string }> = {
    alpha: { state: "up" },
    ...(files.gamma && { gamma: { state: "up" } }),
    beta: { state: away === "beta" || betaStopped ? "down" : "up" },
  };
  const lacking = Object.keys(files).filter((name) => !about.withVote?.includes(name));
  const vote = { state: lacking.length === 0 ? "up" : "unreachable", without: lacking };
  const changes: string[] = [];
  const warnings: (string | undefined)[] = [];
  const runTask = async (server: string, type: string, input: { corosyncConf: string }) => {
    const name = nameOf(server);
    if (type === failsOnce) {
      failsOnce = undefined;
      throw new ProblemError({ code: "refused", message: `${type} refused` });
    }
    if (type === "cib.read")
      return { xml: `<cib>${compile(definition, "masked").configuration}</cib>`, epoch: "0.1.0" };
    if (type === "cluster.read-links") return { links: null };
    if (type.endsWith("-configuration") && !files[name])
      throw new ProblemError({ code: "corosync-conf.missing", message: "The server is clean" });
    if (type === "cluster.read-configuration") return { corosyncConf: files[name], authkeyFingerprint: null };
    if (type === "cluster.write-configuration") files[name] = input.corosyncConf;
    if (type === "cluster.remove") [files[name], nodes[name]] = ["", { state: "down" }];
    changes.push(`${name}: ${type}`);
    if (type === "witness.revoke") return { isKnown: !about.isUnregistered };
    return type === "witness.retire" ? { stopped: true } : {};
  };
  const hub = { isConnected: (id: string) => nameOf(id) !== away, runTask };
  const parts = {
    definitions: {
      load: async () => ({ clusterId: ALPHA, definition, secrets: "masked" }),
      save: async () => {
        if (about.cannotSave) throw new ProblemError({ code: "refused", message: "The database is down" });
        changes.push("saved");
      },
    },
    recordDeparture: async () => {},
    lifecycles: {},
    nodeSettings: [],
    namesAtWitness: () => (about.isShared ? ["other"] : []),
    participant: () => witness,
    commandNode: async () => "alpha",
    stateOf: () => ({
      nodes,
      applications: {},
      groups: {},
      witness: definition.witness || about.withVote ? vote : null,
    }),
    nodeState: (_cluster: string, node: string) => nodes[node]?.state,
  };
  const request = { clusterId: ALPHA, node: "beta", confirmName: "beta", reason: "" };
  const start = (operation: typeof evictNode | typeof putBack) => async () => {
    changes.length = 0;
    const run = new OperationRun(ALPHA, "root", hub as never, () => {});
    await operation(run, request as never, parts as never).finally(() =>
      warnings.push(
        ...run.steps.filter(({ state }) => state === "warning").map(({ finding }) => finding?.code),
      ),
    );
  };
  return { changes, warnings, files, nodes, evict: start(evictNode), restore: start(putBack) };
}

const refusal = (code: string) => ({ problem: { code } });

describe("Restore Configuration", () => {
  it("gives the nodes new keys for a witness that has left their files", async () => {
    const { changes, files, restore } = cluster({ files: { alpha: without, beta: withIt } });
    await restore();
    expect(files).toEqual({ alpha: withIt, beta: withIt });
    expect(changes).toContain("alpha: witness.request-certificate");
  });

  it.each(["beta", "witness"])("changes nothing for such a witness while %s is off", async (away) => {
    const { changes, restore } = cluster({ files: { alpha: without, beta: without }, away });
    await expect(restore()).rejects.toMatchObject(refusal("witness.not-restorable"));
    expect(changes).toEqual([]);
  });

  it.each([
    ["the witness votes", { withVote: ["alpha", "beta"] }],
    ["that node is stopped", { betaStopped: true }],
    ["the witness's agent is away", { away: "witness" }],
  ])("keeps the keys if one node's file lacks the witness and %s", async (_, situation) => {
    const { changes, files, restore } = cluster({ files: { alpha: withIt, beta: without }, ...situation });
    await restore();
    expect(files).toEqual({ alpha: withIt, beta: withIt });
    expect(changes).not.toContain("alpha: witness.request-certificate");
  });

  it("does not interrupt the witness's vote on a node that runs alone", async () => {
    const edited = withIt.replace("to_syslog: yes", "to_syslog: no");
    const { changes, files, restore } = cluster({
      files: { alpha: edited },
      away: "beta",
      withVote: ["alpha"],
    });
    await restore();
    expect(files.alpha).toBe(withIt);
    expect(changes).not.toContain("alpha: witness.connect");
  });

  it("reconnects only the node that lacks the vote", async () => {
    const edited = withIt.replace("to_syslog: yes", "to_syslog: no");
    const { changes, restore } = cluster({
      files: { alpha: edited, beta: withIt },
      withVote: ["alpha"],
    });
    await restore();
    expect(changes.filter((each) => each.endsWith("witness.connect"))).toEqual(["beta: witness.connect"]);
  });

  it("keeps the witness running if making new keys fails", async () => {
    const { changes, restore } = cluster({
      files: { alpha: without, beta: without },
      failsOnce: "witness.sign-certificate",
    });
    await expect(restore()).rejects.toMatchObject(refusal("refused"));
    expect(changes).not.toContain("witness: witness.retire");
  });

  it("reconnects a node whose file named another witness", async () => {
    const edited = withIt.replace("203.0.113.7", "203.0.113.8");
    const { changes, restore } = cluster({
      files: { alpha: withIt, beta: edited },
      withVote: ["alpha", "beta"],
    });
    await restore();
    expect(changes.filter((each) => each.endsWith("witness.connect"))).toEqual(["beta: witness.connect"]);
  });

  it("keeps the keys of a quorum device that other tools added (L4)", async () => {
    const foreign = withIt.replace(/ *tls: required\n/, "");
    const { changes, files, restore } = cluster({
      definition: sampleDefinition,
      files: { alpha: foreign, beta: foreign },
    });
    await restore();
    expect(files).toEqual({ alpha: without, beta: without });
    expect(changes).not.toContain("alpha: witness.disconnect");
  });

  it("disconnects the nodes from a surplus witness after the reload (L5)", async () => {
    const { changes, restore } = cluster({
      definition: sampleDefinition,
      files: { alpha: without, beta: withIt },
    });
    await restore();
    expect(changes.slice(-3)).toEqual([
      "alpha: cluster.reload-corosync",
      "alpha: witness.disconnect",
      "beta: witness.disconnect",
    ]);
  });

  it("leaves them connected while a node is off", async () => {
    const { changes, restore } = cluster({
      definition: sampleDefinition,
      files: { alpha: withIt },
      away: "beta",
    });
    await restore();
    expect(changes).not.toContain("alpha: witness.disconnect");
  });
});

describe("an eviction", () => {
  it("takes a lost node although the witness has left the other's file", async () => {
    const { changes, evict } = cluster({ files: { alpha: without }, away: "beta" });
    await evict();
    expect(changes).toContain("saved");
  });

  it("stops that witness, so that it cannot vote for the lost node", async () => {
    const { changes, warnings, evict } = cluster({ files: { alpha: without }, away: "beta" });
    await evict();
    expect(changes.slice(-3)).toEqual(["alpha: witness.disconnect", "witness: witness.retire", "saved"]);
    expect(warnings).not.toContain("witness.may-vote-for");
  });

  it("is completed even if the other node fails to disconnect again", async () => {
    const { changes, evict } = cluster({
      files: { alpha: without },
      away: "beta",
      failsOnce: "witness.disconnect",
    });
    await evict();
    expect(changes).toContain("saved");
  });

  it.each<[string, Situation]>([
    ["is shared", { files: { alpha: withIt }, isShared: true }],
    ["returns for the other nodes", { definition: trio, files: { alpha: conf(trio), gamma: conf(trio) } }],
    [
      "is shared and returns",
      { definition: trio, files: { alpha: conf(trio), gamma: conf(trio) }, isShared: true },
    ],
    ["cannot be stopped", { files: { alpha: without }, failsOnce: "witness.retire" }],
    ["is left by a failure", { files: { alpha: without }, failsOnce: "cib.apply" }],
    [
      "returns before a failure",
      { definition: trio, files: { alpha: conf(trio), gamma: conf(trio) }, cannotSave: true },
    ],
  ])("begins by revoking the lost node's key at a witness which %s (L12)", async (_, situation) => {
    const { changes, warnings, evict } = cluster({ ...situation, away: "beta" });
    await evict().catch(() => {});
    expect(changes[0]).toBe("witness: witness.revoke");
    expect(warnings).not.toContain("witness.may-vote-for");
  });

  it.each<[string, Partial<Situation>, string]>([
    ["has never seen that key", { isUnregistered: true }, "witness.may-vote-for"],
    [
      "is not in the definition",
      { files: { alpha: without }, definition: sampleDefinition, withVote: ["alpha"] },
      "witness.may-vote-for",
    ],
    ["does not answer", { failsOnce: "witness.revoke" }, "witness.revokes-later"],
  ])("says so if the witness %s", async (_, situation, warning) => {
    const { warnings, evict } = cluster({ files: { alpha: withIt }, ...situation, away: "beta" });
    await evict();
    expect(warnings).toEqual([warning, "key.none", "application.cleaned-later"]);
  });

  it("counts the shorter list of nodes when it is repeated after the node has left it", async () => {
    const files = { alpha: conf(trio), gamma: conf(trio) };
    const { changes, nodes, evict } = cluster({
      definition: trio,
      files,
      away: "beta",
      failsOnce: "cib.apply",
    });
    await expect(evict()).rejects.toMatchObject(refusal("refused"));
    nodes.gamma = { state: "down" };
    nodes.beta = { state: "down", agent: "silent" };
    await evict();
    expect(changes).toContain("saved");
  });

  it("does not warn of a shared witness if the node was cleaned", async () => {
    const { warnings, evict } = cluster({ files: { alpha: withIt, beta: withIt }, isShared: true });
    await evict();
    expect(warnings).toEqual([]);
  });

  it("is refused if the running nodes need a witness that has left only a stopped node's file", async () => {
    const files = { alpha: conf(trio), gamma: conf(withoutWitness(trio)) };
    const { changes, nodes, evict } = cluster({ definition: trio, files, away: "beta", withVote: ["alpha"] });
    nodes.gamma = { state: "down" };
    nodes.beta = { state: "down", agent: "silent" };
    await expect(evict()).rejects.toMatchObject(refusal("witness.needed"));
    expect(changes).toEqual([]);
  });

  it("does not bring that witness back without its keys when it fails", async () => {
    const { files, evict } = cluster({
      files: { alpha: without },
      away: "beta",
      failsOnce: "cluster.reload-corosync",
    });
    await expect(evict()).rejects.toMatchObject(refusal("refused"));
    expect(namesWitness(files.alpha ?? "")).toBe(false);
  });

  it("is refused for that difference while the node runs", async () => {
    const { evict } = cluster({ files: { alpha: without, beta: without } });
    await expect(evict()).rejects.toMatchObject(refusal("cluster.drifted"));
  });

  it("is refused for any other difference", async () => {
    const { evict } = cluster({ files: { alpha: `${without}system {\n  priority: max\n}\n` }, away: "beta" });
    await expect(evict()).rejects.toMatchObject(refusal("cluster.drifted"));
  });

  it.each([
    ["with", witnessed, withIt],
    ["without", sampleDefinition, without],
  ])("%s a witness can be repeated after the node has left the list", async (_, definition, conf) => {
    const { changes, evict } = cluster({
      definition,
      files: { alpha: conf, beta: conf },
      failsOnce: "cib.apply",
    });
    await expect(evict()).rejects.toMatchObject(refusal("refused"));
    await evict();
    expect(changes).toContain("saved");
    expect(changes).not.toContain("alpha: node.standby");
  });
});
