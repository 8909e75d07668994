import { BlockList, isIP } from "node:net";
import { StartFault } from "@/server/start/start-fault";

/** The HTTP proxy for connections to outside services. */
export interface ProxySettings {
  /** May contain a password. */
  url: string;
  /** Hosts that are reached directly, as in NO_PROXY. */
  exceptions: readonly string[];
}

/** A connection through the proxy failed. It is a TypeError, like all network errors of `fetch`. */
export class ProxyError extends TypeError {
  override name = "ProxyError";
  /** Host and port. */
  readonly proxy: string;

  constructor(
    proxy: URL,
    host: string,
    readonly reason: string,
  ) {
    super(`no connection to ${host} through the proxy ${proxy.host}: ${reason}`);
    this.proxy = proxy.host;
  }
}

/** @throws StartFault without the proxy's address, because that can contain a password */
export function readProxy(address: string | undefined, exceptions: string[]): ProxySettings | null {
  if (!address) return null;
  const url = address.includes("://") ? address : `http://${address}`;
  if (!isProxyUrl(url))
    throw new StartFault(
      "UNDERSTUDY_PROXY is not the address of an HTTP proxy. It has the form http://HOST:PORT or http://USER:PASSWORD@HOST:PORT, also with https. Write special characters of the password as %XX.",
    );
  const wrong = exceptions.find((exception) => !matcherOf(exception));
  if (wrong)
    throw new StartFault(
      `${wrong} in UNDERSTUDY_NO_PROXY is not valid. It takes names, domains, addresses and subnets, separated by commas.`,
    );
  return { url, exceptions };
}

function isProxyUrl(text: string): boolean {
  try {
    const { protocol, pathname, search, hash, username, password } = new URL(text);
    decodeURIComponent(username + password);
    return /^https?:$/.test(protocol) && pathname + search + hash === "/";
  } catch {
    return false;
  }
}

/** A proxy would reach its own machine instead. */
const THIS_MACHINE = ["localhost", "127.0.0.0/8", "::1"];

/** null: the host is reached directly. */
export function proxyFor(settings: ProxySettings | null, host: string, port: number): URL | null {
  if (!settings) return null;
  const bare = host.toLowerCase().replace(/^\[|[\].]$/g, "");
  const isDirect = [...THIS_MACHINE, ...settings.exceptions].some((each) => matcherOf(each)?.(bare, port));
  return isDirect ? null : new URL(settings.url);
}

type Matcher = (host: string, port: number) => boolean;

/** null: the exception is not valid. */
function matcherOf(exception: string): Matcher | null {
  const [, hosts = exception, port] = /^(\[.+\]|[^:]+):(\d{1,5})$/.exec(exception) ?? [];
  const matches = hostMatcher(hosts.toLowerCase().replace(/^\[|\]$/g, ""));
  return matches && ((host, asked) => matches(host) && (port === undefined || Number(port) === asked));
}

function hostMatcher(hosts: string): ((host: string) => boolean) | null {
  if (hosts === "*") return () => true;
  const [, address = hosts, prefix] = /^([^/]+)\/(\d{1,3})$/.exec(hosts) ?? [];
  if (isIP(address)) {
    const bits = isIP(address) === 4 ? 32 : 128;
    if (Number(prefix ?? bits) > bits) return null;
    const subnet = new BlockList();
    subnet.addSubnet(address, Number(prefix ?? bits), familyOf(address));
    return (host) => subnet.check(host, familyOf(host));
  }
  const domain = hosts.replace(/^\*?\./, "");
  return /^[\w.-]+$/.test(domain) ? (host) => host === domain || host.endsWith(`.${domain}`) : null;
}

const familyOf = (address: string) => (isIP(address) === 6 ? "ipv6" : "ipv4");
