import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { readXml } from "@/compiler/xml-document/read-xml";
import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import { childrenNamed, idOf } from "@/features/equivalent-commands/compiler/elements";
import { scriptsOf } from "@/features/equivalent-commands/compiler/scripts";
import { type Tool, tools } from "@/features/equivalent-commands/protocol";
import { type Example, exampleChanges } from "@/features/equivalent-commands/testing/example-changes";
import { authorizePcs, installTools } from "@/lab/found/make-cluster";
import type { LabHost } from "@/lab/lab";
import type { Stand } from "@/lab/stand/stand";
import { makeCluster, openStand } from "@/lab/stand/stand";
import type { Definition } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";
import { BOOK_ATTRIBUTE } from "@/protocol/failover-limit";
import { type OperationRequestInput, operationRequestSchema } from "@/protocol/operation";
import { MASK } from "@/protocol/secret-name";

let stand: Stand;
let clusterId: string;
let alpha: LabHost;
let created: Definition;

beforeAll(async () => {
  stand = await openStand({ name: `commands-${process.pid}`, servers: 2 });
  alpha = stand.lab.host("alpha");
  await installTools(stand.lab.hosts);
  ({ id: clusterId } = await makeCluster(stand, {
    name: "tools",
    hosts: ["alpha", "bravo"],
    timing: { tokenMs: 5000 },
  }));
  ({ definition: created } = await stand.client.call("getDefinition", { params: { id: clusterId } }));
  await authorizePcs(alpha, stand.lab.hosts);
  for (const host of stand.lab.hosts) await host.run(["systemctl", "enable", "pcsd"]);
});
afterAll(() => stand?.close());

const run = (script: string, host = alpha) =>
  host.run(["env", "HOME=/root", "sh", "-c", script], { timeoutMs: 240_000 });
const configuration = () => run("cibadmin --query --scope configuration");

async function complete(request: Example): Promise<OperationRequestInput> {
  const { revision } = await stand.client.call("getDefinition", { params: { id: clusterId } });
  const own = Array.isArray(request)
    ? { type: "configuration.change", expectedRevision: revision, edits: request }
    : request;
  return operationRequestSchema.parse({ ...own, clusterId, id: randomUUID() });
}

const scriptsFor = (body: OperationRequestInput) =>
  stand.client.call("previewCommands", { params: { id: clusterId }, body });

const WRITTEN_BY_NODES = [
  "last-lrm-refresh",
  "dc-version",
  "have-watchdog",
  "cluster-infrastructure",
  BOOK_ATTRIBUTE,
];

/** One line for each setting, without the ids of sets, which each tool chooses itself, and without default values. */
function settingsOf(element: XmlElement, path = ""): string[] {
  const isSet = /attributes|utilization|property_set|^operations|^tags|^fencing-topology/.test(element.name);
  const isNamed = !["nvpair", "op"].includes(element.name);
  const attributes = [...element.attributes]
    .filter(
      ([name, value]) =>
        (isNamed || name !== "id") && !/-(action start|role Started)$/.test(`${name} ${value}`),
    )
    .sort()
    .join(" ");
  if (WRITTEN_BY_NODES.some((name) => attributes.includes(name))) return [];
  const own = `${path}/${element.name} ${isSet ? "" : attributes}`;
  const order = element.name === "group" ? childrenNamed(element, "primitive").map(idOf).join() : "";
  return [
    ...(isSet ? [] : [own + order]),
    ...childElements(element).flatMap((child) => settingsOf(child, own)),
  ].sort();
}

it.each(Object.entries(exampleChanges))(
  "both tools make the same configuration as the console: %s",
  async (_, example) => {
    const request = await complete(example);
    const scripts = await scriptsFor(request);
    const before = await configuration();
    const made: Partial<Record<Tool, string[]>> = {};
    for (const tool of tools) {
      made[tool] = await run(scripts[tool]).then(
        async () => settingsOf(readXml(await configuration())),
        (error) => [String(error)],
      );
      await alpha.run(["cibadmin", "--replace", "--scope", "configuration", "--xml-pipe"], { input: before });
      // Pacemaker elects its coordinator again, which then changes the configuration too.
      await run("crm_resource --wait");
    }
    const { id: _id, ...draft } = request;
    const { id } = await stand.client.operate(draft);
    const wanted = settingsOf(readXml(await configuration()));
    expect(wanted).not.toEqual(settingsOf(readXml(before)));
    for (const tool of tools) {
      const found = made[tool] ?? [];
      const differences = [
        ...found.filter((line) => !wanted.includes(line)),
        ...wanted
          .filter((line) => !found.includes(line))
          .slice(0, 3)
          .map((line) => `missing ${line}`),
      ];
      expect.soft(differences.join("\n"), scripts[tool]).toBe("");
    }
    expect(await stand.client.call("getOperationCommands", { params: { id } })).toEqual(scripts);
  },
);

/** Runs a tool's commands, and waits until Pacemaker's status shows the effect. */
async function acts(tool: Tool, example: Example, effect: RegExp): Promise<void> {
  const script = (await scriptsFor(await complete(example)))[tool];
  expect(script).not.toBe("");
  const place = / # on (\w+)/.exec(script)?.[1] ?? "alpha";
  await Promise.all(
    stand.lab.hosts.filter(({ name }) => place === "each" || place === name).map((host) => run(script, host)),
  );
  await shows(effect);
}

const shows = (effect: RegExp) =>
  expect
    .poll(() => run("crm_mon -1 --inactive --failcounts --fence-history=2 2>&1 || true"), {
      timeout: 90_000,
      interval: 1000,
    })
    .toMatch(effect);
const bothOnline = /Online: \[ alpha bravo \]/;
const bravo = { node: "bravo" };
const confirmed = { ...bravo, confirmName: "bravo" };

describe.each(tools)("the commands of %s", (tool) => {
  it("move groups and promoted roles, and leave no constraint", async () => {
    for (const node of ["alpha", "bravo"]) {
      const other = node === "alpha" ? "bravo" : "alpha";
      await stand.client.operate({ type: "group.move", clusterId, group: "Plain", node: other });
      await acts(tool, { type: "group.move", group: "Plain", node }, new RegExp(`Only\\s.*Started ${node}`));
    }
    const node = /Promoted: \[ alpha/.test(await run("crm_mon -1")) ? "bravo" : "alpha";
    await acts(
      tool,
      { type: "group.move-promoted", group: "Roles", node },
      new RegExp(`Promoted: \\[ ${node}`),
    );
    expect(await configuration()).not.toContain('id="cli-');
  });

  it("stop, start, fail and clean up", async () => {
    for (const [kind, name] of [
      ["group", "Plain"],
      ["resource", "Only"],
    ] as const) {
      await acts(tool, { type: `${kind}.take-offline`, [kind]: name }, /Only\s.*Stopped/);
      await acts(tool, { type: `${kind}.bring-online`, [kind]: name }, /Only\s.*Started/);
    }
    for (const type of ["resource.clean", "group.clean", "cluster.clean"] as const) {
      await run("crm_resource --wait");
      const node = /running on: (\w+)/.exec(await run("crm_resource --resource Only --locate"))?.[1];
      await acts(tool, { type: "resource.fail", resource: "Only", node }, /fail-count/);
      await run("crm_resource --wait");
      const subject = {
        "resource.clean": { resource: "Only", node },
        "group.clean": { group: "Plain" },
        "cluster.clean": {},
      }[type];
      await acts(tool, { type, ...subject }, /^(?![\s\S]*fail-count)/);
    }
  });

  it("drain, maintain and check", async () => {
    await acts(tool, { type: "node.drain", ...bravo }, /bravo: standby/);
    await acts(tool, { type: "node.resume", ...bravo }, bothOnline);
    await acts(tool, { type: "node.maintenance", ...bravo, on: true }, /bravo: maintenance/);
    await acts(tool, { type: "node.maintenance", ...bravo, on: false }, bothOnline);
    await acts(tool, { type: "cluster.validate" }, bothOnline);
    await acts(tool, { type: "fencing.test", device: "power-switch" }, bothOnline);
  });

  it("stop and start the cluster service", async () => {
    await acts(tool, { type: "node.stop-service", ...bravo }, /OFFLINE: \[ bravo/);
    await acts(tool, { type: "node.start-service", ...bravo }, bothOnline);
    await acts(tool, { type: "cluster.stop-service", confirmName: "tools" }, /not available|failed|refused/);
    await acts(tool, { type: "cluster.start-service" }, bothOnline);
  });

  it("fence", async () => {
    await run("stonith_admin --history '*' --cleanup");
    await acts(tool, { type: "node.fence", ...confirmed, action: "reboot" }, /reboot of bravo .*successful/);
    await shows(bothOnline);
    await acts(tool, { type: "node.fence", ...confirmed, action: "off" }, /OFFLINE: \[ bravo/);
    await acts(tool, { type: "node.confirm-off", ...confirmed }, /a human/);
    await acts(tool, { type: "node.fence", ...confirmed, action: "on" }, bothOnline);
  });
});

it("pcs changes links, timing, key and nodes, and destroys and creates the cluster", async () => {
  const { definition } = await stand.client.call("getDefinition", { params: { id: clusterId } });
  const restore = (before: Definition | null, after = definition) =>
    run(scriptsOf(null, { before, after }).pcs.replace(MASK, "any"));
  const edits: Edit[] = [
    { type: "remove-network", network: "public" },
    { type: "set-detection-timing", timing: { ...definition.timing, tokenMs: 6000 } },
  ];
  await acts("pcs", edits, bothOnline);
  expect(await run("corosync-cmapctl -g runtime.config.totem.token")).toContain("6000");
  expect(await run("corosync-cfgtool -s")).not.toContain(alpha.addresses.public);
  await restore(applyEdits(definition, edits));
  expect(await run("corosync-cfgtool -s")).toContain(alpha.addresses.public);

  const key = () => run("sha256sum /etc/corosync/authkey");
  const before = await key();
  await acts("pcs", { type: "cluster.replace-key" }, bothOnline);
  expect(await key()).not.toBe(before);

  await acts("pcs", { type: "node.evict", ...confirmed }, /1 node configured/);
  await restore(withoutNode(definition, "bravo"));
  await shows(bothOnline);
  await acts("pcs", { type: "cluster.destroy", confirmName: "tools" }, /not available|failed|refused/);
  await restore(null, created);
  await shows(/Online: \[ alpha bravo \][\s\S]*power-switch/);
});
