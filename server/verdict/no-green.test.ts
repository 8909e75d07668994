import { describe, expect, it } from "vitest";
import { applyElementEdit } from "@/compiler/editing/configuration-elements";
import { withGroup } from "@/compiler/editing/edit-groups";
import { chipsOf } from "@/components/picture/picture-chips";
import { type Look, looks } from "@/components/state/state-looks";
import { failoverCosts } from "@/features/failover-cost/server/failover-costs";
import { addCluster } from "@/features/metrics/server/cluster-metrics";
import { Scrape } from "@/features/metrics/server/scrape";
import { featureConclusions } from "@/features/server";
import type { Standby, StandbyCheck } from "@/features/standby-check/protocol";
import { standbyDiffers } from "@/features/standby-check/server/standby-differs";
import { standbyUnchecked } from "@/features/standby-check/server/standby-unchecked";
import { randomOf } from "@/lab/torture/plan";
import { type DataCopy, type DataSet, dataCopy } from "@/protocol/application";
import { attentionKindSchema } from "@/protocol/attention";
import type { SectionName } from "@/protocol/configuration-element";
import type { ClusterState } from "@/protocol/console-state";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble, Trouble } from "@/server/attention/situation";
import { NOW, type Reported, stateWhen } from "@/server/attention/testing/changed-reports";
import type { MergeInput } from "@/server/clusters/merge";
import { ALPHA, BETA, sampleDefinition, sampleResource } from "@/server/clusters/sample-reports";
import { provenTest } from "@/server/clusters/sample-state";
import { effectOf } from "@/server/verdict/row-effects";

/** Every input of the verdict. Shop has a disk and runs on beta; alpha is its standby. */
interface Scene extends Pick<MergeInput, "definition" | "fenceTests" | "drift"> {
  reported: Reported[];
  /** What the standby's agent reports. */
  standby: Reported;
  owner: Reported;
  data: DataSet;
  copy: DataCopy;
  check: StandbyCheck | null;
  checked: Standby;
  rows: Trouble[];
}
type Fault = (scene: Scene) => unknown;

const address = (name: string, last: number) => ({
  name: `${name}-Address`,
  type: "ocf:heartbeat:IPaddr2",
  parameters: { ip: `192.0.2.${last}` },
});
const disk = {
  name: "Disk",
  type: "ocf:heartbeat:Filesystem",
  parameters: {
    device: "/dev/disk/by-id/wwn-0x6001405a1b2c3d4e5f60718293a4b5c6",
    directory: "/srv",
    fstype: "ext4",
  },
};
/** With this many groups, "no standby" becomes one row about the node. */
const others = ["Mail", "Wiki", "Chat"];
const groups = [
  { name: "Shop", resources: [disk, address("Shop", 40)] },
  ...others.map((name, index) => ({ name, resources: [address(name, 41 + index)] })),
];
const definition = groups.reduce(
  (before, group) => withGroup(before, groupDefinitionSchema.parse(group)),
  sampleDefinition,
);

function conclude(...faults: Fault[]): { state: ClusterState; definition: Definition } {
  const reported = new Map<string, Reported>();
  const copy = dataCopy({ place: "alpha", standing: "current", isPresent: true });
  const copies = [dataCopy({ place: "beta", standing: "newest", isPresent: true }), copy];
  const checked: Standby = { node: "alpha", checkedAt: NOW, unknown: null, areas: [], findings: [] };
  const scene = {
    definition,
    fenceTests: { Power: provenTest },
    drift: null,
    data: {
      kind: "shared-disk",
      resource: "Disk",
      places: "nodes",
      copies,
      needsChoice: false,
      canErase: false,
    },
    copy,
    checked,
    check: { owner: "beta", standbys: [checked] },
    rows: [],
  } as unknown as Scene;
  const passed: StandbyCheck = { owner: "beta", standbys: [] };
  const checkOf = (group: string) => (group === "Shop" ? scene.check : passed);
  const troubles: FindTrouble = ({ cluster }) => [
    ...scene.rows,
    ...standbyDiffers(cluster, checkOf),
    ...standbyUnchecked(cluster, (group) => ({ result: checkOf(group), failingSince: null }), NOW),
  ];
  const input: Partial<MergeInput> = {
    features: {
      states: {
        ...featureConclusions.states,
        sharedDisks: () => ({ state: [], degraded: null, dataSets: [scene.data] }),
      },
      troubles: [...featureConclusions.troubles, troubles],
    },
  };
  const state = stateWhen((each, server) => {
    each.pacemaker.resources.push(
      ...groups.flatMap(({ name: group, resources }) =>
        resources.map(({ name, type }) => ({ ...sampleResource(name, "beta"), group, type })),
      ),
    );
    reported.set(server, each);
    if (reported.size < 2) return;
    Object.assign(scene, {
      reported: [...reported.values()],
      standby: reported.get(ALPHA),
      owner: reported.get(BETA),
    });
    for (const fault of faults) fault(scene);
    Object.assign(input, { definition: scene.definition, fenceTests: scene.fenceTests, drift: scene.drift });
  }, input);
  return { state, definition: scene.definition };
}

/** The places that show Shop as able to fail over. The badge and "Can fail over" take their look from the answer. */
async function greenPlaces({ state, definition }: ReturnType<typeof conclude>): Promise<string[]> {
  const isGreen = ({ kind, state }: { kind: keyof typeof looks; state: string }) =>
    (looks[kind] as Record<string, Look>)[state]?.tone === "good";
  const chips = chipsOf(state, []).filter(({ application }) => application === "Shop");
  const clusters = { require: () => ({ definition }), state: () => state, incidents: () => [crash] };
  const cost = failoverCosts({ clusters } as never)("").find(({ group }) => group === "Shop");
  const scrape = new Scrape();
  addCluster(scrape, state, definition, NOW);
  const metrics = await scrape.text();
  const places = {
    badge: isGreen({ kind: "verdict", state: state.verdicts.Shop?.answer ?? "" }),
    online: chips.some(({ role, state }) => role !== "standby" && isGreen(state)),
    tick: chips.some(({ role, state }) => role === "standby" && isGreen(state)),
    successor: state.verdicts.Shop?.successors.length,
    loss: cost?.losses.some(({ kind }) => kind === "nothing" || kind === "limited"),
    time: cost?.time,
    survives: state.survives,
    metrics: /verdict\{.*application="Shop",state="(yes|may-lose)"\} 1|survives_failures\{.*\} [1-9]/.test(
      metrics,
    ),
  };
  return Object.entries(places).flatMap(([place, isShown]) => (isShown ? place : []));
}
const crash = {
  kind: "node",
  groups: [{ name: "Shop", from: "alpha", to: "beta", outageMs: 4000, moreMs: 0 }],
};

const everywhere =
  (change: (reported: Reported) => unknown): Fault =>
  ({ reported }) =>
    reported.map(change);
const node = (name: string, facts: object) =>
  everywhere(({ pacemaker }) =>
    Object.assign(pacemaker.nodes.find((each) => each.name === name) ?? {}, facts),
  );
const resource = (name: string, facts: object) =>
  everywhere(({ pacemaker }) =>
    Object.assign(pacemaker.resources.find((each) => each.name === name) ?? {}, facts),
  );
const element =
  (section: SectionName, xml: string, id: string | null = null): Fault =>
  (scene) => {
    scene.definition = applyElementEdit(scene.definition, { type: "set-element", section, id, xml });
  };
const constraint = (xml: string) => element("constraints", xml);
const witness = (casts: (server: string) => boolean) =>
  everywhere(({ membership, view }) => {
    const device = { alive: true, casts: casts(view.nodeName ?? ""), votes: 1 };
    Object.assign(membership, { device, expectedVotes: 3, neededVotes: 2, totalVotes: device.casts ? 3 : 2 });
  });
const finding =
  (level: "warning" | "unknown"): Fault =>
  ({ checked }) =>
    checked.findings.push({ area: "packages", level, phrase: phrase("standby.see-tab"), isCopyable: false });

const bad: Record<string, Fault> = {
  "the standby is paused": node("alpha", { standby: true }),
  "the standby is down": (scene) => [
    node("alpha", { online: false })(scene),
    Object.assign(scene.standby.report, { connected: false }),
  ],
  "the standby is in maintenance": node("alpha", { maintenance: true }),
  "the standby is unhealthy": node("alpha", { health: "red" }),
  "the standby has lost the clients' network": ({ standby }) =>
    Object.assign(standby.report.host?.interfaces.find(({ name }) => name === "pub0") ?? {}, {
      carrier: false,
    }),
  "the service has failed on the standby": everywhere(({ pacemaker }) =>
    pacemaker.failCounts.push({ resource: "Disk", node: "alpha", count: 1_000_000, at: null }),
  ),
  "the standby lacks a package": finding("warning"),
  "the standby is banned": constraint(`<rsc_location id="ban" rsc="Shop" node="alpha" score="-INFINITY"/>`),
  "a group that it runs with is banned": (scene) => [
    constraint(`<rsc_colocation id="with" rsc="Shop" with-rsc="Mail" score="INFINITY"/>`)(scene),
    constraint(`<rsc_location id="ban-mail" rsc="Mail" node="alpha" score="-INFINITY"/>`)(scene),
  ],
  "a group that it starts after is banned": (scene) => [
    constraint(`<rsc_order id="after" first="Mail" then="Shop"/>`)(scene),
    constraint(`<rsc_location id="ban-first" rsc="Mail" node="alpha" score="-INFINITY"/>`)(scene),
  ],
  "the standby is banned by a pattern": constraint(
    `<rsc_location id="pattern" rsc-pattern="^Sh" node="alpha" score="-INFINITY"/>`,
  ),
  "the standby is banned in a set": constraint(
    `<rsc_location id="set" node="alpha" score="-INFINITY"><resource_set id="s"><resource_ref id="Shop"/></resource_set></rsc_location>`,
  ),
  "the standby is banned by a tag": (scene) => [
    element("tags", `<tag id="All"><obj_ref id="Disk"/></tag>`)(scene),
    constraint(`<rsc_location id="tagged" rsc="All" node="alpha" score="-INFINITY"/>`)(scene),
  ],
  "the owner is in maintenance": node("beta", { maintenance: true }),
  "the cluster is in maintenance": everywhere(({ pacemaker }) =>
    Object.assign(pacemaker, { maintenance: true }),
  ),
  "a resource is unmanaged": resource("Disk", { managed: false }),
  "the failover limit is reached": everywhere(({ pacemaker }) => {
    pacemaker.failoverCounts = [
      { group: "Shop", threshold: 1, periodHours: 6, failovers: [NOW], failed: false },
    ];
  }),
  "fencing is off": everywhere(({ pacemaker }) => Object.assign(pacemaker, { fencingEnabled: false })),
  "the fence device has failed": resource("Power", { failed: true }),
  "the witness is lost": witness(() => false),
  "only the standby has lost the witness": witness((name) => name !== "alpha"),
  "the copy is behind": ({ copy }) => Object.assign(copy, { standing: "behind" }),
  "the copy is being filled": ({ copy }) => Object.assign(copy, { standing: "copying" }),
  "the standby has no copy": ({ copy }) => Object.assign(copy, { standing: "absent" }),
  "the replication breaks its promise": ({ data }) => Object.assign(data, { isProtected: false }),
  "the loss has no limit": ({ data }) => Object.assign(data, { mayLose: "unlimited" }),
};

const unknown: Record<string, Fault> = {
  "the standby's agent is silent": ({ standby }) => Object.assign(standby.report, { connected: false }),
  "the owner's agent is silent": ({ owner }) => Object.assign(owner.report, { connected: false }),
  "no agent answers": everywhere(({ report }) => Object.assign(report, { connected: false })),
  "the standby's networks are not reported": ({ standby }) => Object.assign(standby.report, { host: null }),
  "the fence device was not tested": (scene) => Object.assign(scene, { fenceTests: {} }),
  "other tools changed the rules": (scene) =>
    Object.assign(scene, { drift: { since: 1, count: 1, changes: [] } }),
  "a rule depends on an attribute": constraint(
    `<rsc_location id="ping" rsc="Shop"><rule id="r" score="-INFINITY"><expression id="e" attribute="pingd" operation="lt" value="1"/></rule></rsc_location>`,
  ),
  "a set keeps it apart from another group": constraint(
    `<rsc_colocation id="apart" score="-INFINITY"><resource_set id="s"><resource_ref id="Shop"/><resource_ref id="Mail"/></resource_set></rsc_colocation>`,
  ),
  "it mounts a device that is none of its data sets": element(
    "resources",
    `<group id="Shop"><primitive id="Disk" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="a">
      <nvpair id="d" name="device" value="/dev/sdb1"/><nvpair id="m" name="directory" value="/srv"/></instance_attributes></primitive></group>`,
    "Shop",
  ),
  "the copy is unknown": ({ copy }) => Object.assign(copy, { standing: "unknown" }),
  "the copy is only remembered": ({ copy }) => Object.assign(copy, { isPresent: false }),
  "the replication is unknown": ({ data }) => Object.assign(data, { isProtected: null }),
  "the loss is unknown": ({ data }) => Object.assign(data, { mayLose: "unknown" }),
  "the standby was never checked": (scene) => Object.assign(scene, { check: null }),
  "the standby was checked against another owner": ({ check }) =>
    Object.assign(check ?? {}, { owner: "alpha" }),
  "the standby check is old": ({ checked }) => Object.assign(checked, { checkedAt: NOW - 3_600_000 }),
  "the standby check failed": ({ checked }) => Object.assign(checked, { unknown: phrase("standby.see-tab") }),
  "the standby check is incomplete": finding("unknown"),
};

const rowOf = (kind: Trouble["kind"], about: Trouble["about"]): Trouble => ({
  kind,
  level: "at-risk",
  about,
  phrase: phrase("attention.fencing-off"),
  causes: [],
  since: null,
  remedies: [],
});
const objects: Trouble["about"][] = [
  { kind: "cluster", name: "Shop" },
  { kind: "node", name: "alpha" },
  { kind: "group", name: "Shop" },
  { kind: "resource", name: "Disk" },
];
const withRow =
  (row: Trouble): Fault =>
  ({ rows }) =>
    rows.push(row);
const harmfulRows = attentionKindSchema.options
  .flatMap((kind) => objects.map((about) => rowOf(kind, about)))
  .filter((row) => !["none", "in-state"].includes(effectOf(row)));

describe("the verdict (L9)", () => {
  it("is green in every place while all is well, also with a witness", async () => {
    const all = ["badge", "online", "tick", "successor", "loss", "time", "survives", "metrics"];
    expect(await greenPlaces(conclude())).toEqual(all);
    expect(await greenPlaces(conclude(witness(() => true)))).toEqual(all);
  });

  it("is never the plain green if the last writes may be lost", async () => {
    const concluded = conclude(({ data }) => Object.assign(data, { mayLose: 9 }));
    expect(concluded.state.verdicts.Shop).toMatchObject({ answer: "may-lose", lossSeconds: 9 });
    expect(await greenPlaces(concluded)).toEqual([
      "online",
      "successor",
      "loss",
      "time",
      "survives",
      "metrics",
    ]);
  });

  it.each([
    ...Object.entries(bad).map(([name, fault]) => ["no", name, fault] as const),
    ...Object.entries(unknown).map(([name, fault]) => ["unknown", name, fault] as const),
  ])("is %s, with a cause and no green anywhere, if %s", async (answer, _, fault) => {
    const concluded = conclude(fault);
    expect(concluded.state.verdicts.Shop).toMatchObject({ answer, cause: {} });
    expect(await greenPlaces(concluded)).toEqual([]);
  });

  it("is not green with any harmful row, whatever the row is about", async () => {
    for (const row of harmfulRows)
      expect(await greenPlaces(conclude(withRow(row))), `${row.kind} about a ${row.about.kind}`).toEqual([]);
  });

  it("is not green with faults in random combinations", async () => {
    const faults = Object.entries({ ...bad, ...unknown });
    for (let round = 0; round < 100; round++) {
      const chance = randomOf(1, round);
      const first = Math.floor(chance() * faults.length);
      const chosen = faults.filter((_, index) => index === first || chance() < 0.06);
      const concluded = conclude(...chosen.map(([, fault]) => fault));
      expect(await greenPlaces(concluded), chosen.map(([name]) => name).join(", ")).toEqual([]);
    }
  });

  it("names the witness as the cause, with the button of its row", () => {
    expect(conclude(witness(() => false)).state.verdicts.Shop).toMatchObject({
      cause: { fallback: "The witness does not answer, so alpha could not take over." },
      remedy: { do: "configure", what: "quorum" },
      item: "witness-lost:Shop",
    });
  });

  it("ignores the rows of other applications, and a full disk of the owner", () => {
    const rows = [
      rowOf("port-closed", { kind: "group", name: "Mail" }),
      rowOf("disk-full", { kind: "node", name: "beta" }),
    ];
    const { verdicts } = conclude(...rows.map(withRow)).state;
    expect([verdicts.Shop?.answer, verdicts.Mail?.answer]).toEqual(["yes", "no"]);
  });
});
