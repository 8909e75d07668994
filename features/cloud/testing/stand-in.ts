import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Settings } from "@/features/cloud/providers/provider";
import { type Account, type Instance, Refusal } from "@/features/cloud/testing/account";

export const KEY = { client_id: "key-id", secret: "key-s3cr3t/+=" } as const;

export interface Call {
  /** What the path has in place of each `*`. */
  names: string[];
  /** Of the query or the form. */
  values: Record<string, string>;
  headers: IncomingHttpHeaders;
  json: unknown;
  /** The instance that asks. */
  own: Instance;
}
export type Reply = [status: number, body: unknown, headers?: Record<string, string>];
type Answer = (call: Call) => Reply | Promise<Reply>;

/** The part of a provider's API that the agents use. Keys are `METHOD /path`, or the name of an action. */
export interface Contract {
  settings: Settings;
  /** Metadata and sign-in. */
  open: Record<string, Answer>;
  /** `takes`: its parameters; optional ones end with `?`. */
  api: Record<string, { right: string; takes?: string; answer: Answer }>;
  isSignedIn(call: Call): boolean;
  errors: Record<"throttled" | "expired" | "forbidden" | "notFound" | "conflict", Reply> & {
    /** A passing fault; without it, an error page of a proxy. */
    failed?: Reply;
    /** A refusal that has the status of a missing right, and another cause. */
    refused?: Reply;
  };
}
export type MakeContract = (account: Account, url: string) => Contract | Promise<Contract>;

export interface StandIn {
  account: Account;
  url: string;
  settings: Settings;
  requests: string[];
  /** Requests that the contract does not allow. */
  violations: string[];
  /** Who asks, where the source address does not tell. */
  caller: string;
  close(): void;
}

const PROXY_ERROR: Reply = [503, "<html>Service Unavailable</html>"];

function find<Entry>(entries: Record<string, Entry>, key: string): [Entry, string[]] | undefined {
  for (const [pattern, entry] of Object.entries(entries)) {
    const found = new RegExp(`^${pattern.replaceAll("*", "([^/]+)")}$`).exec(key);
    if (found) return [entry, found.slice(1)];
  }
  return undefined;
}

function requireParameters(takes: string, given: string[]): void {
  const known = takes.split(" ").filter(Boolean);
  const wrong = [
    ...known.filter((name) => !name.endsWith("?") && !given.includes(name)),
    ...given.filter((name) => !known.includes(name) && !known.includes(`${name}?`)),
  ];
  if (wrong.length > 0) throw new Error(`missing or unknown: ${wrong}`);
}

/** null: no answer comes. */
async function reply(standIn: StandIn, contract: Contract, request: IncomingMessage): Promise<Reply | null> {
  const { account } = standIn;
  const { pathname, search } = new URL(request.url ?? "", standIn.url);
  const body = await text(request);
  const isJson = request.headers["content-type"] === "application/json";
  const values = Object.fromEntries(new URLSearchParams(isJson ? search : body || search));
  const own =
    account.instances.find(({ address }) => address === request.socket.remoteAddress) ??
    account.get(standIn.caller);
  const call = { values, own, names: [], headers: request.headers, json: isJson ? JSON.parse(body) : null };
  const key = values.Action ?? `${request.method} ${pathname}`;
  standIn.requests.push(key);
  const open = find(contract.open, key);
  if (open) {
    const status = await account.beforeMetadata();
    return status ? [status, ""] : open[0]({ ...call, names: open[1] });
  }
  const [operation, names = []] = find(contract.api, key) ?? [];
  if (!operation) throw new Error("no such operation");
  requireParameters(operation.takes ?? "", Object.keys(values));
  const fate = account.nextRequests.shift();
  if (fate === "hang") return null;
  if (fate === "fail") throw new Refusal("failed");
  if (fate === "refuse" && contract.errors.refused) return contract.errors.refused;
  if (fate === "throttle") return contract.errors.throttled;
  if (fate === "expire") account.token += "1";
  if (account.isRevoked || !contract.isSignedIn(call)) return contract.errors.expired;
  if (!account.allows(operation.right)) return contract.errors.forbidden;
  const [isLost, before] = [account.nextChanges[0] === "lose-answer", account.changes.length];
  const answer = await operation.answer({ ...call, names });
  if (isLost && account.changes.length > before) request.socket.destroy();
  return answer;
}

/** Serves a provider's metadata service and API on loopback, or on a lab's own address. */
export async function openStandIn(
  make: MakeContract,
  account: Account,
  host = "127.0.0.1",
): Promise<StandIn> {
  const server = createServer().listen(0, host);
  await once(server, "listening");
  const url = `http://${host}:${(server.address() as AddressInfo).port}`;
  const contract = await make(account, url);
  const standIn: StandIn = {
    account,
    url,
    requests: [],
    violations: [],
    caller: "alpha",
    settings: { metadata_url: url, api_url: url, ...contract.settings },
    close: () => server.close().closeAllConnections(),
  };
  server.on("request", async (request, response) => {
    const answer = await reply(standIn, contract, request).catch((error): Reply => {
      if (error instanceof RangeError) return contract.errors.notFound;
      if (error instanceof Refusal) return contract.errors[error.kind] ?? PROXY_ERROR;
      standIn.violations.push(`${request.method} ${request.url}: ${error}`);
      return [400, ""];
    });
    if (!answer) return;
    const [status, body, headers] = answer;
    response.writeHead(status, headers).end(typeof body === "string" ? body : JSON.stringify(body));
  });
  return standIn;
}

/** Metadata entries that are only answered with this header. */
export const withHeader =
  (name: string, value: string) =>
  (read: (own: Instance) => unknown): Answer =>
  ({ headers, own }) =>
    headers[name] === value ? [200, read(own)] : [401, ""];

/** One item per page, so that every list needs paging. */
export function pageOf<Item>(
  items: Item[],
  at: string | number = 0,
): { items: Item[]; next: string | undefined } {
  const next = Number(at) + 1;
  return { items: items.slice(next - 1, next), next: next < items.length ? String(next) : undefined };
}
