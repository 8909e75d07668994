import { describe, expect, it } from "vitest";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import { withNode } from "@/compiler/editing/edit-nodes";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import type { Definition } from "@/protocol/definition";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";
import { evictNode } from "@/server/operations/executors/evict-node";
import { putBack } from "@/server/operations/executors/settle-drift";
import {
  cibOf,
  confOf,
  failure,
  nameOf,
  partsWith,
  refusal,
  runWith,
  witnessed,
} from "@/server/operations/testing/operation-scene";

const [withIt, without] = [confOf(witnessed), confOf(sampleDefinition)];
const edited = withIt.replace("to_syslog: yes", "to_syslog: no");
const trio = withNode(witnessed, {
  node: { name: "gamma", nodeId: 3, serverId: ALPHA.replace(/..$/, "99"), description: "", paused: null },
  interfaces: {
    Public: { adapter: "pub0", address: "192.0.2.13" },
    Private: { adapter: "priv0", address: "198.51.100.13" },
  },
  plugs: { Power: "3" },
});
/** Its node beta is lost. */
const trioWithoutBeta = () => ({
  definition: trio,
  files: { alpha: confOf(trio), gamma: confOf(trio) },
  away: "beta",
});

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
    const name = nameOf(server, definition);
    if (type === failsOnce) {
      failsOnce = undefined;
      throw failure("refused", `${type} refused`);
    }
    if (type === "cib.read") return { xml: cibOf(definition), epoch: "0.1.0" };
    if (type === "cluster.read-links") return { links: null };
    if (type.endsWith("-configuration") && !files[name])
      throw failure("corosync-conf.missing", "The server is clean");
    if (type === "cluster.read-configuration") return { corosyncConf: files[name], authkeyFingerprint: null };
    if (type === "cluster.write-configuration") files[name] = input.corosyncConf;
    if (type === "cluster.remove") [files[name], nodes[name]] = ["", { state: "down" }];
    changes.push(`${name}: ${type}`);
    if (type === "witness.revoke") return { isKnown: !about.isUnregistered };
    return type === "witness.retire" ? { stopped: true } : {};
  };
  const parts = partsWith(definition, {
    definitions: {
      save: async () => {
        if (about.cannotSave) throw failure("refused", "The database is down");
        changes.push("saved");
      },
    },
    namesAtWitness: () => (about.isShared ? ["other"] : []),
    stateOf: () => ({
      nodes,
      applications: {},
      groups: {},
      witness: definition.witness || about.withVote ? vote : null,
    }),
    nodeState: (_cluster: string, node: string) => nodes[node]?.state,
  });
  const request = { clusterId: ALPHA, node: "beta", confirmName: "beta", reason: "" };
  const start = (operation: typeof evictNode | typeof putBack) => async () => {
    changes.length = 0;
    const run = runWith(runTask, { isConnected: (id) => nameOf(id, definition) !== away });
    await operation(run, request as never, parts).finally(() =>
      warnings.push(
        ...run.steps.filter(({ state }) => state === "warning").map(({ finding }) => finding?.code),
      ),
    );
  };
  return { changes, warnings, files, nodes, evict: start(evictNode), restore: start(putBack) };
}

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
    const { changes, files, restore } = cluster({
      files: { alpha: edited },
      away: "beta",
      withVote: ["alpha"],
    });
    await restore();
    expect(files.alpha).toBe(withIt);
    expect(changes).not.toContain("alpha: witness.connect");
  });

  it.each([
    ["lacks the vote", { alpha: edited, beta: withIt }, ["alpha"]],
    ["had another witness", { alpha: withIt, beta: withIt.replace("113.7", "113.8") }, ["alpha", "beta"]],
  ])("reconnects only the node that %s", async (_, files, withVote) => {
    const { changes, restore } = cluster({ files, withVote });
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
  it("takes a lost node although the witness has left the other's file, and stops that witness", async () => {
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
    ["returns for the other nodes", trioWithoutBeta()],
    ["is shared and returns", { ...trioWithoutBeta(), isShared: true }],
    ["cannot be stopped", { files: { alpha: without }, failsOnce: "witness.retire" }],
    ["is left by a failure", { files: { alpha: without }, failsOnce: "cib.apply" }],
    ["returns before a failure", { ...trioWithoutBeta(), cannotSave: true }],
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
    const { changes, nodes, evict } = cluster({ ...trioWithoutBeta(), failsOnce: "cib.apply" });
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
    const files = { alpha: confOf(trio), gamma: confOf(withoutWitness(trio)) };
    const { changes, nodes, evict } = cluster({ definition: trio, files, away: "beta", withVote: ["alpha"] });
    nodes.gamma = { state: "down" };
    nodes.beta = { state: "down", agent: "silent" };
    await expect(evict()).rejects.toMatchObject(refusal("witness.needed"));
    expect(changes).toEqual([]);
  });

  it("does not bring such a witness back without its keys when it fails", async () => {
    const { files, evict } = cluster({
      files: { alpha: without },
      away: "beta",
      failsOnce: "cluster.reload-corosync",
    });
    await expect(evict()).rejects.toMatchObject(refusal("refused"));
    expect(namesWitness(files.alpha ?? "")).toBe(false);
  });

  it("of a running node is refused while another node is off", async () => {
    const definition = withoutWitness(trio);
    const files = { alpha: confOf(definition), beta: confOf(definition) };
    const { changes, evict } = cluster({ definition, files, away: "gamma" });
    await expect(evict()).rejects.toThrow(/The agents on gamma are not connected/);
    expect(changes).toEqual([]);
  });

  it.each<[string, Situation]>([
    ["a file without the witness while the node runs", { files: { alpha: without, beta: without } }],
    ["any other difference", { files: { alpha: `${without}system {\n  priority: max\n}\n` }, away: "beta" }],
  ])("is refused for %s", async (_, situation) => {
    await expect(cluster(situation).evict()).rejects.toMatchObject(refusal("cluster.drifted"));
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
