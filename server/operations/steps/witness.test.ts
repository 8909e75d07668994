import { describe, expect, it } from "vitest";
import type { TaskType } from "@/protocol/agent-task";
import { ALPHA, BETA, sampleDefinition } from "@/server/clusters/sample-reports";
import { attachWitness, restoreWitness } from "@/server/operations/steps/attach-witness";
import { detachWitness } from "@/server/operations/steps/detach-witness";
import {
  alpha,
  confOf,
  failure,
  nameOf,
  refusal,
  runWith,
  WITNESS,
  witnessed,
} from "@/server/operations/testing/operation-scene";

const nodes = sampleDefinition.nodes.map(({ name, serverId }) => ({ name, serverId }));
const [withIt, without] = [confOf(witnessed), confOf(sampleDefinition)];

interface Faults {
  /** Fails on every server; with `times`, only that often. */
  refuse?: TaskType;
  times?: number;
  /** The second node crashes during this task. */
  crashAt?: TaskType;
  away?: string;
}

/** Servers that record their tasks and carry them out, except for the given faults. */
function scene(options: Faults & { up?: string[]; conf?: string; others?: string[] } = {}) {
  let { away, times = Number.POSITIVE_INFINITY } = options;
  const done: string[] = [];
  const files = new Map(nodes.map(({ serverId }) => [serverId, options.conf ?? without]));
  const runTask = async (server: string, type: TaskType, input: { corosyncConf?: string }) => {
    const name = nameOf(server);
    if (type === options.crashAt && server === BETA) away = BETA;
    if (server === away) throw failure("lost", `${name} is lost`);
    if (type === options.refuse && times-- > 0) throw failure("refused", `${type} refused`);
    done.push(`${name}: ${type}`);
    if (type === "cluster.write-configuration") files.set(server, input.corosyncConf ?? "");
    if (type === "witness.serve") return { authority: "authority" };
    if (type === "witness.request-certificate") return { request: name };
    if (type === "witness.sign-certificate") return { certificate: "signed" };
    return {};
  };
  const run = runWith(runTask, { isConnected: (server) => server !== away });
  const parts = {
    participant: (serverId: string) => ({ name: "witness", serverId }),
    namesAtWitness: (serverId: string, except: string) =>
      serverId === WITNESS && except === ALPHA ? (options.others ?? []) : [],
    nodeState: (_: string, node: string) =>
      (options.up ?? nodes.map(({ name }) => name)).includes(node) ? ("up" as const) : ("down" as const),
  };
  const cluster = { clusterId: ALPHA, nodes, on: alpha, replaces: witnessed.name };
  return {
    done,
    run,
    files: () => [...files.values()],
    attach: () => attachWitness(run, witnessed, cluster, parts),
    restore: () => restoreWitness(run, witnessed, cluster, parts),
    detach: () => detachWitness(run, witnessed, cluster, parts),
  };
}
const everywhere = (conf: string) => nodes.map(() => conf);

describe("a witness that is added", () => {
  it("gets the nodes' votes only after every node has its key and all have the configuration", async () => {
    const { done, files, attach } = scene();
    await attach();
    expect(files()).toEqual(everywhere(withIt));
    const at = (task: string) => done.findIndex((each) => each.endsWith(task));
    const last = (task: string) => done.findLastIndex((each) => each.endsWith(task));
    expect(at("witness.serve")).toBeLessThan(at("witness.request-certificate"));
    expect(last("witness.sign-certificate")).toBeLessThan(at("cluster.write-configuration"));
    expect(last("cluster.write-configuration")).toBeLessThan(at("cluster.reload-corosync"));
    expect(at("cluster.reload-corosync")).toBeLessThan(at("witness.connect"));
  });

  it("changes nothing while a server is away", async () => {
    const { done, attach } = scene({ away: WITNESS });
    await expect(attach()).rejects.toMatchObject(refusal("witness.agents-missing"));
    expect(done).toEqual([]);
  });

  it("changes no configuration while a node is not in the cluster: the others would lose the majority", async () => {
    const { files, attach } = scene({ refuse: "cluster.wait-online" });
    await expect(attach()).rejects.toMatchObject(refusal("refused"));
    expect(files()).toEqual(everywhere(without));
  });

  it.each(["witness.request-certificate", "witness.sign-certificate"] as const)(
    "leaves no keys or settings behind if %s fails, and writes no configuration",
    async (refuse) => {
      const { done, attach } = scene({ refuse });
      await expect(attach()).rejects.toMatchObject(refusal("refused"));
      expect(done.slice(-nodes.length - 1)).toEqual([
        ...nodes.map(({ name }) => `${name}: witness.disconnect`),
        "witness: witness.retire",
      ]);
      expect(done.filter((each) => each.endsWith("cluster.write-configuration"))).toEqual([]);
    },
  );

  it("is stopped again if it does not answer, and the nodes are not touched", async () => {
    const { done, attach } = scene({ refuse: "witness.serve" });
    await expect(attach()).rejects.toMatchObject(refusal("refused"));
    expect(done.filter((each) => each.includes(": witness."))).toEqual(["witness: witness.retire"]);
  });

  it("is rolled back everywhere if a node does not get its vote", async () => {
    const { done, files, attach } = scene({ refuse: "witness.connect" });
    await expect(attach()).rejects.toMatchObject(refusal("refused"));
    expect(files()).toEqual(everywhere(without));
    expect(done.filter((each) => each.endsWith("witness.disconnect"))).toHaveLength(nodes.length);
    expect(done.at(-1)).toBe("witness: witness.retire");
  });

  it("stays connected if a node crashes while connecting, because the other needs its vote", async () => {
    const { run, done, attach } = scene({ crashAt: "witness.connect" });
    await expect(attach()).rejects.toMatchObject(refusal("lost"));
    expect(done.slice(done.indexOf("alpha: witness.connect") + 1)).toEqual([
      "alpha: cluster.write-configuration",
    ]);
    expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "witness.left-running" } });
  });
});

it("a witness that may still vote after a failed change stays connected if its new keys fail", async () => {
  const { run, done, restore } = scene({ conf: withIt, refuse: "witness.sign-certificate" });
  await restore();
  expect(done.filter((each) => /witness\.(disconnect|retire)/.test(each))).toEqual([]);
  expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "witness.left-out" } });
});

describe("a witness that is removed", () => {
  it("loses its vote before the nodes disconnect, and stops last", async () => {
    const { done, files, detach } = scene({ conf: withIt });
    expect(await detach()).toEqual(sampleDefinition);
    expect(files()).toEqual(everywhere(without));
    expect(done.findIndex((each) => each.endsWith("cluster.reload-corosync"))).toBeLessThan(
      done.findIndex((each) => each.endsWith("witness.disconnect")),
    );
    expect(done.at(-1)).toBe("witness: witness.retire");
  });

  it("keeps running for another cluster, even one that is stopped", async () => {
    const { run, done, files, detach } = scene({ conf: withIt, others: ["another"] });
    await detach();
    expect(files()).toEqual(everywhere(without));
    expect(done).not.toContain("witness: witness.retire");
    expect(run.steps.at(-1)).toMatchObject({ finding: { code: "witness.serves-others" } });
  });

  it("is removed even if its server is off: this is reported, not rolled back", async () => {
    const { run, files, detach } = scene({ conf: withIt, refuse: "witness.retire" });
    await detach();
    expect(files()).toEqual(everywhere(without));
    expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "witness.not-retired" } });
  });

  it("stays while the nodes that are up would have no majority without it", async () => {
    const { done, detach } = scene({ conf: withIt, up: [] });
    await expect(detach()).rejects.toMatchObject(refusal("witness.needed"));
    expect(done).toEqual([]);
  });

  it("keeps its vote when a node cannot be written to", async () => {
    const { files, detach } = scene({ conf: withIt, refuse: "cluster.reload-corosync" });
    await expect(detach()).rejects.toMatchObject(refusal("refused"));
    expect(files()).toEqual(everywhere(withIt));
  });

  it("gets new keys and its vote again if a node fails to disconnect", async () => {
    const { done, files, detach } = scene({ conf: withIt, refuse: "witness.disconnect", times: 1 });
    await expect(detach()).rejects.toMatchObject(refusal("refused"));
    expect(files()).toEqual(everywhere(withIt));
    expect(done).toContain("beta: witness.request-certificate");
    expect(done.slice(-2)).toEqual(nodes.map(({ name }) => `${name}: witness.connect`));
  });

  it("stays out of corosync.conf if a node crashes while disconnecting, and a warning says so", async () => {
    const { run, files, detach } = scene({ conf: withIt, crashAt: "witness.disconnect" });
    await expect(detach()).rejects.toMatchObject(refusal("lost"));
    expect(files()).toEqual(everywhere(without));
    expect(run.steps.at(-1)).toMatchObject({ state: "warning", finding: { code: "witness.left-out" } });
  });
});
