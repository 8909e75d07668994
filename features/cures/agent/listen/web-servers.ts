import {
  type Directive,
  directivesIn,
  type Files,
  isLoopback,
  plainAddress,
  type Syntax,
} from "@/features/cures/agent/listen/syntax";
import { problemError } from "@/protocol/phrase";

const HOST = String.raw`(?<host>\[[^\]\s]+\]|[\w.*-]+)`;
const addressOf = ({ groups }: Directive) => plainAddress(groups.host);
const isIpv6 = ({ groups }: Directive) => groups.host?.includes(":") ?? false;
const isPublic = (directive: Directive) => !isLoopback(addressOf(directive));
const isSpecific = (directive: Directive) => isPublic(directive) && addressOf(directive) !== "*";
const endpoint = (address: string, port: number) =>
  `${address.includes(":") ? `[${address}]` : address}:${port}`;

/** Sites that differ by their address would be merged. */
function requireOneAddress(directives: readonly Directive[], port: number): void {
  for (const family of [true, false])
    if (
      new Set(directives.filter((each) => isPublic(each) && isIpv6(each) === family).map(addressOf)).size > 1
    )
      throw problemError({ code: "cures.several-addresses", params: { port } });
}

const NGINX_LISTEN = new RegExp(
  String.raw`(?<=(?:^|[;{}])[ \t]*)listen\s+(?:(?<only>\d+)|${HOST}(?::(?<port>\d+))?)(?=[\s;])`,
  "gm",
);
const nginxListens = (files: Files, port: number) =>
  directivesIn(files, NGINX_LISTEN).filter(({ groups }) => Number(groups.only ?? groups.port ?? 80) === port);

export const nginx: Syntax = {
  addresses: (files, port) => nginxListens(files, port).map(addressOf),
  edits(files, port, address) {
    const listens = nginxListens(files, port);
    requireOneAddress(listens, port);
    if (!address)
      return listens
        .filter(isSpecific)
        .map((each) => ({ ...each, after: `listen ${isIpv6(each) ? "[::]:" : ""}${port}` }));
    return listens
      .filter((each) => isPublic(each) && isIpv6(each) === address.includes(":"))
      .map((each) => ({ ...each, after: `listen ${endpoint(address, port)}` }));
  },
};

const apacheListens = (files: Files, port: number) =>
  directivesIn(
    files,
    new RegExp(String.raw`(?<=^[ \t]*)Listen[ \t]+"?(?:${HOST}:)?${port}"?(?=\s|$)`, "gim"),
  );
const virtualHosts = (files: Files, port: number) =>
  directivesIn(
    files,
    new RegExp(String.raw`(?<=<VirtualHost[^>\n]*[ \t"])${HOST}(?<suffix>:${port}|:\*)?(?=[ \t">])`, "gi"),
  );

export const apache: Syntax = {
  addresses: (files, port) => apacheListens(files, port).map(addressOf),
  edits(files, port, address) {
    const [listens, sites] = [apacheListens(files, port), virtualHosts(files, port)];
    const first = listens.find(isPublic);
    if (!first) return [];
    requireOneAddress(listens, port);
    requireOneAddress(sites, port);
    const wanted = `Listen ${address ? endpoint(address, port) : port}`;
    return [
      // Apache does not start with overlapping listeners. Equal ones are alternatives in conditional sections.
      ...listens
        .filter((each) => !address || isPublic(each))
        .map((each) => ({
          ...each,
          after: each.groups.host === first.groups.host ? wanted : `# ${each.before}`,
        })),
      // A site that names the old address would not answer at another one.
      ...sites.filter(isSpecific).map((each) => ({ ...each, after: `*${each.groups.suffix ?? ""}` })),
    ];
  },
};

function attributeOf({ file, at, before }: Directive, name: string): Directive | null {
  const found = new RegExp(String.raw`\s${name}\s*=\s*["'](?<value>[^"']*)["']`).exec(before);
  return found && { file, at: at + found.index + 1, before: found[0].slice(1), groups: { ...found.groups } };
}

const connectors = (files: Files) =>
  directivesIn(files, /<Connector\s[^>]*/g, /<!--.*?-->/gs).flatMap((element) => {
    const port = attributeOf(element, "port");
    const isPlainHttp = !/SSLEnabled\s*=\s*["']true|protocol\s*=\s*["'][^"']*ajp/i.test(element.before);
    return port
      ? { port, number: Number(port.groups.value), address: attributeOf(element, "address"), isPlainHttp }
      : [];
  });

export const tomcat: Syntax = {
  addresses: (files, port) =>
    connectors(files)
      .filter(({ number }) => number === port)
      .map(({ address }) => plainAddress(address?.groups.value)),
  edits(files, port, address) {
    const all = connectors(files);
    const onPort = all.filter(({ number }) => number === port);
    const [connector, other] =
      onPort.length > 0 || !address ? onPort : all.filter(({ isPlainHttp }) => isPlainHttp);
    if (!connector || other) return [];
    const wanted = address ? `address="${address}"` : "";
    return connector.address
      ? [
          { ...connector.address, after: wanted },
          { ...connector.port, after: `port="${port}"` },
        ]
      : [{ ...connector.port, after: `${wanted} port="${port}"`.trim() }];
  },
};
