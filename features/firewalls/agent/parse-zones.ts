import type { Condition, Filter } from "@/features/firewalls/protocol-rules";

/** A zone or a service, as firewall-cmd prints it. */
export interface Section {
  name: string;
  values(key: string): string[];
  /** Its rich rules that accept. */
  rules: string[];
}
/** Service → its ports, such as `80/tcp`. */
export type Services = ReadonlyMap<string, readonly string[]>;

export const parseSections = (output: string): Section[] =>
  output
    .trim()
    .split(/\n(?=\S)/)
    .map((text) => ({
      name: text.split(/\s/)[0] ?? "",
      values: (key) => new RegExp(`^ +${key}:(.*)`, "m").exec(text)?.[1]?.match(/\S+/g) ?? [],
      rules: (text.match(/(?<=^\s+)rule .*/gm) ?? []).filter((rule) => / accept( limit .*)?$/.test(rule)),
    }));

const serviceIn = (rule: string) => / service name="([^"]+)"/.exec(rule)?.[1];
export const servicesOf = ({ values, rules }: Section): string[] => [
  ...values("services"),
  ...rules.flatMap((rule) => serviceIn(rule) ?? []),
];

const is = (field: Condition["field"], values: string[], isNegated = false): Condition => ({
  field,
  values,
  isNegated,
});

function portIs(text: string): Condition[] {
  const [port = "", protocol = ""] = text.split("/");
  return [is("protocol", [protocol]), is("port", [port])];
}

function acceptedByRule(rule: string, services: Services): Condition[][] {
  if (/ (icmp-type|source-port) /.test(rule)) return [];
  const limits = [
    // An ipset or a MAC address is no range of addresses, so it makes the port unknown.
    ...[...rule.matchAll(/ (source|destination)( not)? \w+="([^"]+)"/gi)].map(([, field, not, value = ""]) =>
      is(field === "source" ? "source" : "destination", [value], Boolean(not)),
    ),
    ...[...rule.matchAll(/ (family|protocol value)="([^"]+)"/g)].map(([, field, value = ""]) =>
      is(field === "family" ? "family" : "protocol", [value]),
    ),
  ];
  const service = serviceIn(rule);
  const port = / port port="([^"]+)" protocol="(\w+)"/.exec(rule)?.slice(1).join("/");
  if (service) return (services.get(service) ?? []).map((each) => [...limits, ...portIs(each)]);
  return [[...limits, ...(port ? portIs(port) : [])]];
}

const acceptedBy = ({ values, rules }: Section, services: Services): Condition[][] => [
  ...(values("target").includes("ACCEPT") ? [[]] : []),
  ...[...values("ports"), ...values("services").flatMap((name) => services.get(name) ?? [])]
    .sort()
    .map(portIs),
  ...values("protocols").map((name) => [is("protocol", [name])]),
  ...[...rules].sort().flatMap((rule) => acceptedByRule(rule, services)),
];

/**
 * What these zones accept, without their rules that deny. An adapter that they do not name stays in its `running` zone, because
 * NetworkManager assigns it again.
 */
export function zoneFilter(
  zones: readonly Section[],
  running: readonly Section[],
  defaultZone: string,
  services: Services,
): Filter {
  const adapters = new Map(
    [...running, ...zones].flatMap(({ name, values }) =>
      values("interfaces").map((adapter) => [adapter, name] as const),
    ),
  );
  const rules = zones.flatMap((zone) => {
    const own = [...adapters].flatMap(([adapter, name]) => (name === zone.name ? adapter : []));
    const others = [...adapters.keys()].filter((adapter) => !own.includes(adapter));
    const scopes = [
      is("source", zone.values("sources")),
      zone.name === defaultZone ? is("adapter", others, true) : is("adapter", own),
    ];
    return scopes
      .filter(({ values, isNegated }) => isNegated || values.length > 0)
      .flatMap((scope) =>
        acceptedBy(zone, services).map((when) => ({
          when: scope.values.length > 0 ? [scope, ...when] : when,
          action: "accept" as const,
        })),
      );
  });
  return { family: "inet", table: "firewalld", policy: "drop", chains: [{ name: "zones", rules }] };
}
