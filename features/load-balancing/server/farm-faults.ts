import { fenceDevicesOf, isFencingEnabled } from "@/compiler/editing/cluster-objects";
import type { FarmLayout } from "@/features/load-balancing/compiler/read-farms";
import { serversInSubnet } from "@/features/load-balancing/compiler/with-farm";
import type { Findings, Inspection } from "@/features/load-balancing/protocol";
import { type Rule, readsHttp } from "@/features/load-balancing/protocol-settings";
import type { Definition } from "@/protocol/definition";
import { hostingOf } from "@/protocol/hosting-of";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** From here on, clients of a crashed server give up before its shares have moved. */
const SLOW_TOKEN_MS = 10_000;
/** HAProxy opens a socket for each port. */
const MOST_PROXY_PORTS = 1000;

const when = (applies: boolean, fault: Phrase): Phrase[] => (applies ? [fault] : []);
const covers = ({ protocol, from, to }: Rule, port: number) =>
  protocol !== "udp" && from <= port && port <= to;
const changesPort = ({ serverPort, from, to }: Rule) =>
  serverPort !== null && (serverPort !== from || from !== to);

/** What rules out each mechanism, before any server is asked. */
export function designFaults(definition: Definition, farm: FarmLayout): Findings["against"] {
  const { ip, subnet, rules, servers } = farm;
  const inside = serversInSubnet(farm);
  const outside = servers.filter((each) => !inside.includes(each));
  const canSplit = definition.nodes.length === 2 && !definition.witness && !isFencingEnabled(definition);
  const ports = rules.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  return {
    shares: [
      ...when(hostingOf(fenceDevicesOf(definition)).range !== null, phrase("farm.in-cloud")),
      ...when(ip.includes(":"), phrase("farm.address-family")),
      ...when(
        rules.some((rule) => readsHttp(rule) || changesPort(rule)),
        phrase("farm.needs-proxy"),
      ),
      ...outside.map(({ node, address }) => phrase("farm.other-subnet", { node, address, subnet })),
      ...when(definition.timing.tokenMs >= SLOW_TOKEN_MS, phrase("farm.slow-timing")),
      ...when(canSplit, phrase("farm.needs-fencing")),
    ],
    haproxy: [
      ...when(
        rules.some(({ protocol }) => protocol === "udp" || protocol === "both"),
        phrase("farm.no-udp"),
      ),
      ...when(ports > MOST_PROXY_PORTS, phrase("farm.too-many-ports", { most: MOST_PROXY_PORTS })),
      ...when(
        inside.length < 2,
        phrase("farm.few-holders", { subnet, nodes: outside.map(({ node }) => node).join(", ") }),
      ),
    ],
  };
}

/** `isRunning`: the farm's own HAProxy already listens on this server. */
export function serverFaults(
  { ip, rules, check, servers }: FarmLayout,
  node: string,
  { fault, detail, listeners, unheard, badCertificates, mechanisms }: Inspection,
  isRunning: boolean,
): Pick<Findings, "faults" | "against" | "warnings"> {
  const anyAddress = ["*", ip.includes(":") ? "::" : "0.0.0.0"];
  const onFarm = listeners.filter(({ address }) => anyAddress.includes(address) || address === ip);
  const own = servers.find((each) => each.node === node)?.address;
  const isRuled = (port: number) => rules.some((rule) => covers(rule, port));
  const narrow = listeners.filter(
    ({ address, port }) =>
      address === own && (port === check.port || isRuled(port)) && !onFarm.some((each) => each.port === port),
  );
  const taken = onFarm.filter(({ address, port }) => isRuled(port) && !(isRunning && address === ip));
  const unserved = rules
    .filter(({ protocol, from, to, serverPort }) => protocol !== "udp" && (from === to || serverPort))
    .map(({ from, serverPort }) => serverPort ?? from)
    .filter((port) => port !== check.port && !listeners.some((each) => each.port === port));
  const refused = (text?: string | null) => (text ? [phrase("farm.refused", { node, detail: text })] : []);
  const certificates = badCertificates.map((path) => phrase("farm.bad-certificate", { node, path }));
  return {
    faults: fault ? [phrase(`farm.out.${fault}`, { node, port: check.port, detail })] : [],
    warnings: unserved.map((port) => phrase("farm.out.service", { node, port })),
    against: {
      shares: [
        ...when(unheard.length > 0, phrase("farm.no-flooding", { node, peers: unheard.join(", ") })),
        ...narrow.map((each) => phrase("farm.own-address-only", { node, ...each })),
        ...refused(mechanisms.shares?.refusal),
      ],
      haproxy: [
        ...taken
          .slice(0, 1)
          .map(({ port, program }) => phrase("farm.port-taken", { node, port, program, address: own ?? "" })),
        ...(certificates.length > 0 ? certificates : refused(mechanisms.haproxy?.refusal)),
      ],
    },
  };
}
