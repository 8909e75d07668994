import { runCommand } from "@/agent/run-command";
import type { Session } from "@/features/storage/synced-folders/agent/session";
import { type Route, sshArguments } from "@/features/storage/synced-folders/agent/unison";
import type { Folder } from "@/features/storage/synced-folders/compiler/folders";

const PROGRAM = "/usr/lib/ocf/lib/understudy/folder_server.py";

/** What `ocf-lib/folder_requests.py` answers. */
type PeerRequest = "inspect" | "prove" | "measure" | "keep" | "send" | "session";
type OwnRequest = PeerRequest | "accept" | "tidy" | "list" | "discard" | "receive";
type Command = [program: string, args: string[]];

export const ownCommand = ({ id }: Folder, name: OwnRequest): Command => [
  "python3",
  ["-IBS", PROGRAM, id, name],
];
export const peerCommand = (route: Route, name: PeerRequest | "await-round"): Command => [
  "ssh",
  [...sshArguments(route), "peer", name],
];

export const requestLine = ({ settings }: Folder, request: object): string =>
  `${JSON.stringify({ ...request, limits: { days: settings.keepDays, mib: settings.keepMib } })}\n`;

/** The answer of a peer before protocol 14, which starts Unison's server for every request. */
export const OLDER_PEER = Symbol("older peer");

async function ask(command: Command, input: string): Promise<unknown> {
  const { stdout, stderr, exitCode } = await runCommand(...command, { input, accept: "any", timeoutMs: 0 });
  if (stdout.startsWith("Unison ")) return OLDER_PEER;
  if (exitCode !== 0) throw new Error(lastLineOf(stderr) || `${command[0]} ended with ${exitCode}`);
  return JSON.parse(stdout || "null");
}

export const lastLineOf = (text: string): string => text.trim().split("\n").at(-1) ?? "";

const askIn = (session: Session | undefined, folder: Folder, name: string, request: object) =>
  session?.isOpen ? session.ask(requestLine(folder, { ...request, name })) : null;

export const askSelf = (folder: Folder & Pick<Route, "sessions">, name: OwnRequest, request: object = {}) =>
  askIn(folder.sessions?.self, folder, name, request) ??
  ask(ownCommand(folder, name), requestLine(folder, request));
export const askPeer = (route: Route, name: PeerRequest, request: object = {}) =>
  askIn(route.sessions?.peer, route, name, request) ??
  ask(peerCommand(route, name), requestLine(route, request));
