import { randomUUID } from "node:crypto";
import { MESSAGE_BYTES_MAX, MESSAGE_VALUES_MAX } from "@/protocol/agent-limits";
import type { ClusterView } from "@/protocol/cluster-view";
import type { HostReport } from "@/protocol/host-report";

type Message = [name: string, payload: unknown];

const ODD = "\0\ud800 <b>";
const boot = randomUUID();
const many = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** The largest reports that the console takes. Every entry differs from round to round. */
export function largestReports(host: HostReport, view: ClusterView, round: number): Message[] {
  const { pacemaker } = view;
  const [resource] = pacemaker?.resources ?? [];
  if (!pacemaker || !resource) throw new Error("the recorded view has no resource");
  const node = view.nodeName;
  const load = { at: round, cpuPercent: 1, memoryUsed: 1, memoryTotal: 1 };
  const largeHost: HostReport = {
    ...host,
    load: { ...load, diskRead: 1, diskWritten: 1, received: 1, sent: 1 },
    fileSystems: many(20_000, (index) => ({ mountPoint: `/${round}/${index}`, size: 1e12, free: index })),
  };
  const added = many(4900, (index) => ({
    ...resource,
    name: `r${index}`,
    group: null,
    failed: round % 2 > 0,
  }));
  const failure = { node, operation: "monitor", exitCode: 1, exitText: "error", reason: ODD, at: round };
  const largeView: ClusterView = {
    ...view,
    pacemaker: {
      ...pacemaker,
      epoch: `1.${round}.0`,
      resources: [...pacemaker.resources, ...added],
      failures: added.map(({ name }) => ({ ...failure, resource: name })),
      failCounts: added.map(({ name }) => ({ resource: name, node, count: round, at: round })),
    },
  };
  return [
    ["report", { sequence: round, host: largeHost, view: null }],
    ["report", { sequence: round, host: null, view: largeView }],
  ];
}

/** Each event begins an incident. They are dated an hour ago, which keeps them out of the measured events. */
export function oddEvents(round: number): Message {
  const events = many(200, (index) => ({
    boot,
    sequence: round * 200 + index,
    at: Date.now() - 3_600_000,
    kind: "fencing-failed",
    node: `${round}-${index}`,
    resource: null,
    durationMs: null,
    params: { [ODD]: ODD },
    text: ODD.repeat(30),
  }));
  return ["events", { events }];
}

/** Messages that the console must refuse, and a burst of small ones. */
export const refusedMessages = (host: HostReport): Message[] => [
  ...many<Message>(2000, () => ["pulse", { at: Date.now(), reportSequence: 0 }]),
  ["report", { sequence: 0, host: { ...host, at: 9e15 }, view: null }],
  ["report", many(MESSAGE_VALUES_MAX / 2 - 10, () => ({}))],
  ["task-step", JSON.parse(`${"[".repeat(1000)}${"]".repeat(1000)}`)],
  ["hello", { hostname: "x".repeat(MESSAGE_BYTES_MAX - 100) }],
];

/** The recorded CIB with as many resources as the largest view. */
export const largeCib = (cib: string): string =>
  cib.replace(
    "<resources>",
    `<resources>${many(4900, (index) => `<primitive id="r${index}" class="ocf" provider="heartbeat" type="Dummy"/>`).join("")}`,
  );
