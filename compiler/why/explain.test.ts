import fc from "fast-check";
import { expect, test } from "vitest";
import { readCib } from "@/compiler/cib-model/read";
import { explain } from "@/compiler/why/explain";
import { exampleCluster } from "@/components/console/testing/example-state";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { AllocationScore, Finding } from "@/protocol/why";

type Resource = ClusterState["resources"][string];
const node = exampleCluster.nodes.alpha as NodeState;
const address = exampleCluster.resources["Web-Address"] as Resource;
const web = exampleCluster.groups.Web as ClusterState["groups"][string];

const up = (name: string, state: NodeState["state"] = "up") => ({ ...node, name, state });
const placed = (nodes: string[]) => ({ nodes, owner: nodes[0] ?? null });
const runs = (name: string, nodes: string[], failCounts: Resource["failCounts"] = []) => ({
  ...address,
  ...placed(nodes),
  name,
  failCounts,
});
const group = (nodes: string[]) => ({
  ...web,
  ...placed(nodes),
  preferredOwners: [],
  resources: ["Address", "Server"],
});

const FAR = -1_000_000;
/** As Pacemaker 2.1.5 scores a group on alpha: see agent/pacemaker/recorded/scores-banned.xml. */
const scored = (onBravo: number): AllocationScore[] => [
  { resource: "Address", node: "alpha", score: 0 },
  { resource: "Address", node: "bravo", score: onBravo },
  { resource: "Server", node: "alpha", score: 0 },
  { resource: "Server", node: "bravo", score: FAR },
];

function told(options: {
  name?: string;
  cib?: { options?: string; group?: string; server?: string; address?: string; rules?: string };
  cluster?: Partial<ClusterState>;
  scores?: AllocationScore[];
  decided?: string[];
}) {
  const meta = (id: string, pairs = "") => `<meta_attributes id="${id}-m">${pairs}</meta_attributes>`;
  const { cib = {} } = options;
  const member = (id: string, pairs?: string) =>
    `<primitive id="${id}" class="ocf" provider="heartbeat" type="nginx">${meta(id, pairs)}</primitive>`;
  const { configuration } = readCib(`<cib><configuration>
    <crm_config><cluster_property_set id="o">${cib.options ?? ""}</cluster_property_set></crm_config>
    <nodes><node id="1" uname="alpha"/><node id="2" uname="bravo"/></nodes>
    <resources><group id="Web">${meta("Web", cib.group)}${member("Address", cib.address)}${member("Server", cib.server)}</group></resources>
    <constraints>${cib.rules ?? ""}</constraints></configuration><status/></cib>`);
  const cluster = {
    ...exampleCluster,
    name: "pair",
    fencing: { ...exampleCluster.fencing, enabled: false },
    nodes: { alpha: up("alpha"), bravo: up("bravo") },
    groups: { Web: group(["alpha"]) },
    resources: { Address: runs("Address", ["alpha"]), Server: runs("Server", ["alpha"]) },
    ...options.cluster,
  };
  const facts = { cluster, configuration, scores: options.scores ?? scored(0) };
  return explain({ ...facts, decided: new Set(options.decided ?? []) }, options.name ?? "Web");
}
const codes = (findings: readonly Finding[] = []) => findings.map(({ phrase }) => phrase.code);
const on = (explained: ReturnType<typeof told>, node: string) =>
  explained.nodes.find((each) => each.node === node);
const remedies = (findings: readonly Finding[] = []) => findings.map(({ remedy }) => remedy).filter(Boolean);

test("a healthy group runs on its owner and could run elsewhere; nothing holds it", () => {
  const explained = told({});
  expect(explained.findings).toEqual([]);
  expect(on(explained, "alpha")?.verdict).toBe("runs");
  expect(on(explained, "bravo")?.verdict).toBe("could");
  expect(codes(on(explained, "bravo")?.findings)).toEqual(["why.wanted-less"]);
});

test("a ban: of another tool it is reverted, of this console it is removed; members of the group show it too", () => {
  const rules = `<rsc_location id="cli-ban-Web-on-bravo" rsc="Web" node="bravo" score="-INFINITY"/>`;
  for (const name of ["Web", "Server"]) {
    const bravo = on(told({ name, cib: { rules }, scores: scored(FAR) }), "bravo");
    expect(bravo?.verdict).toBe("cannot");
    expect(codes(bravo?.findings)).toEqual(["why.banned-by-tool"]);
    expect(remedies(bravo?.findings)).toEqual([{ do: "put-back" }]);
  }
  const decided = ["cli-ban-Web-on-bravo"];
  const ours = on(told({ cib: { rules }, scores: scored(FAR), decided }), "bravo");
  expect(remedies(ours?.findings)).toEqual([{ do: "remove-rule", id: "cli-ban-Web-on-bravo" }]);
});

test("a rule counts only if its condition may be true, and is shown with the condition", () => {
  const rules = `<rsc_location id="not-bravo" rsc="Web"><rule id="r" score="-INFINITY">
    <expression id="e" attribute="#uname" operation="eq" value="bravo"/></rule></rsc_location>`;
  const explained = told({ cib: { rules }, scores: scored(FAR) });
  expect(codes(on(explained, "bravo")?.findings)).toEqual(["why.forbidden-by-rule"]);
  expect(on(explained, "bravo")?.findings[0]?.phrase.params).toMatchObject({ condition: "#uname eq bravo" });
  expect(codes(on(explained, "alpha")?.findings)).toEqual(["why.wanted-most"]);
});

test("a rule whose condition cannot be evaluated is shown only if the scheduler forbids the node, and not as the reason", () => {
  const rules = `<rsc_location id="limit" rsc="Web"><rule id="r" score="-INFINITY">
    <expression id="e" attribute="failed-Web" operation="eq" value="true"/></rule></rsc_location>`;
  expect(codes(on(told({ cib: { rules } }), "bravo")?.findings)).toEqual(["why.wanted-less"]);
  const forbidden = on(told({ cib: { rules }, scores: scored(FAR) }), "bravo");
  expect(codes(forbidden?.findings)).toEqual(["why.rule-may-forbid", "why.scheduler-forbids"]);
});

test("failures count against the threshold of the member, its group or the defaults", () => {
  const resources = (count: number) => ({
    Address: runs("Address", ["alpha"]),
    Server: runs("Server", ["alpha"], [{ node: "bravo", count, at: null, last: null }]),
  });
  const threshold = `<nvpair id="t" name="migration-threshold" value="3"/>`;
  const at = (count: number, cib: { group?: string } = { group: threshold }) =>
    on(
      told({ cib, cluster: { resources: resources(count) }, scores: scored(count >= 3 ? FAR : 0) }),
      "bravo",
    );
  expect(codes(at(2)?.findings)).toEqual(["why.failures-left", "why.wanted-less"]);
  expect(codes(at(3)?.findings)).toEqual(["why.failures-reached"]);
  expect(codes(at(1_000_000, {})?.findings)).toEqual(["why.failures-fatal"]);
  expect(codes(at(2, {})?.findings)).toEqual(["why.failures-counted", "why.wanted-less"]);
  expect(remedies(at(3)?.findings)).toEqual([{ do: "clean", resource: "Server", node: "bravo" }]);
});

test("a group whose server failed for good on every node runs nowhere and could run nowhere, though its address runs", () => {
  const failed = ["alpha", "bravo"].map((node) => ({ node, count: 1_000_000, at: null, last: null }));
  const resources = {
    Address: runs("Address", ["alpha"]),
    Server: { ...runs("Server", [], failed), state: "failed" as const },
  };
  const explained = told({ cluster: { resources } });
  expect(explained.nodes.map(({ verdict, score }) => [verdict, score])).toEqual([
    ["cannot", FAR],
    ["cannot", FAR],
  ]);
  expect(codes(on(explained, "alpha")?.findings)).toEqual(["why.failures-fatal", "why.partly"]);
  expect(codes(on(explained, "bravo")?.findings)).toEqual(["why.failures-fatal"]);
});

test("a node that is not up says so and how it comes back; an unknown one is unknown", () => {
  const state = (is: Parameters<typeof up>[1]) =>
    on(
      told({ cluster: { nodes: { alpha: up("alpha"), bravo: up("bravo", is) } }, scores: scored(FAR) }),
      "bravo",
    );
  expect(codes(state("draining")?.findings)).toEqual(["why.node-drained"]);
  expect(remedies(state("draining")?.findings)).toEqual([{ do: "resume", node: "bravo" }]);
  expect(remedies(state("down")?.findings)).toEqual([{ do: "start-service", node: "bravo" }]);
  expect(state("unknown")).toMatchObject({ verdict: "unknown" });
  expect(codes(state("unknown")?.findings)).toEqual(["why.node-unknown"]);
});

test("taken offline: who says it is brought online, and every node says it is held above", () => {
  const stopped = `<nvpair id="t" name="target-role" value="Stopped"/>`;
  const cluster = {
    groups: { Web: group([]) },
    resources: { Address: runs("Address", []), Server: runs("Server", []) },
  };
  const none = scored(FAR).map((score) => ({ ...score, score: FAR }));
  const explained = told({ cib: { group: stopped }, cluster, scores: none });
  expect(codes(explained.findings)).toEqual(["why.taken-offline"]);
  expect(remedies(explained.findings)).toEqual([{ do: "bring-online", kind: "group", name: "Web" }]);
  expect(codes(on(explained, "bravo")?.findings)).toEqual(["why.held-everywhere"]);
  const later = told({ name: "Server", cib: { address: stopped }, cluster, scores: none });
  expect(codes(later.findings)).toEqual(["why.earlier-member"]);
});

test("blocked, without quorum, in maintenance: each is shown with its remedy", () => {
  const blocked = { ...runs("Server", ["alpha"]), state: "blocked" as const };
  const resources = { Address: runs("Address", ["alpha"]), Server: blocked };
  expect(remedies(told({ cluster: { resources } }).findings)).toEqual([
    { do: "clean", resource: "Server", node: null },
  ]);
  const quorum = { quorate: false, votes: 1, expected: 2, needed: 1 };
  expect(codes(told({ cluster: { quorum } }).findings)).toEqual(["why.no-quorum"]);
  const options = `<nvpair id="q" name="no-quorum-policy" value="ignore"/>`;
  expect(codes(told({ cluster: { quorum }, cib: { options } }).findings)).toEqual([]);
  expect(remedies(told({ cluster: { maintenance: true } }).findings)).toEqual([
    { do: "end-maintenance", kind: "cluster", name: "pair" },
  ]);
});

test("bound to what is stopped or elsewhere", () => {
  const rules = `<rsc_colocation id="with" rsc="Web" with-rsc="Base" score="INFINITY"/>
    <rsc_order id="after" first="Base" then="Web"/>`;
  const base = (nodes: string[]) => ({
    resources: { Address: runs("Address", []), Server: runs("Server", []), Base: runs("Base", nodes) },
    groups: { Web: group([]) },
  });
  const stopped = told({ cib: { rules }, cluster: base([]), decided: ["with", "after"] });
  expect(codes(stopped.findings)).toEqual(["why.together-stopped", "why.order"]);
  const elsewhere = on(told({ cib: { rules }, cluster: base(["alpha"]), scores: scored(FAR) }), "bravo");
  expect(codes(elsewhere?.findings)).toEqual(["why.with-elsewhere"]);
});

test("what the scheduler forbids for a reason we do not know is not explained away", () => {
  expect(codes(on(told({ scores: scored(FAR) }), "bravo")?.findings)).toEqual(["why.scheduler-forbids"]);
  expect(on(told({ scores: [] }), "bravo")).toMatchObject({ verdict: "unknown", score: null });
});

const anyState = fc.constantFrom(
  "up",
  "down",
  "paused",
  "draining",
  "joining",
  "fencing",
  "maintenance",
  "unknown",
);
const anyScore = fc.option(fc.constantFrom(FAR, -5, 0, 7, 1_000_000), { nil: null });

test("in any state, every node is listed, a node that cannot run it has a reason, and an unknown node has no verdict", () => {
  fc.assert(
    fc.property(
      anyState,
      anyScore,
      fc.boolean(),
      fc.nat({ max: 4 }),
      fc.constantFrom("Stopped", "Started", ""),
      (state, score, here, count, target) => {
        const nodes = here ? ["bravo"] : ["alpha"];
        const failed = count > 0 ? [{ node: "bravo", count, at: null, last: null }] : [];
        const explained = told({
          cib: { group: target ? `<nvpair id="t" name="target-role" value="${target}"/>` : "" },
          cluster: {
            nodes: { alpha: up("alpha"), bravo: up("bravo", state) },
            groups: { Web: group(nodes) },
            resources: { Address: runs("Address", nodes), Server: runs("Server", nodes, failed) },
          },
          scores: score === null ? [] : [{ resource: "Address", node: "bravo", score }],
        });
        expect(explained.nodes.map(({ node }) => node)).toEqual(["alpha", "bravo"]);
        const bravo = on(explained, "bravo");
        if (state === "unknown") expect(bravo?.verdict).toBe("unknown");
        else if (here) expect(bravo?.verdict).toBe("runs");
        if (bravo?.verdict === "cannot") expect(bravo.findings.length).toBeGreaterThan(0);
        if (bravo?.verdict === "could") expect(score).toBeGreaterThan(FAR);
        const given = codes([...explained.findings, ...(bravo?.findings ?? [])]);
        expect(new Set(given).size).toBe(given.length);
      },
    ),
  );
});
