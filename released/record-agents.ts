import { randomBytes } from "node:crypto";
import { type Namespace, Server, type Socket } from "socket.io";
import { z } from "zod";
import { makeKeyAndRequest } from "@/agent/join/key-pair";
import { agentTasks } from "@/protocol/agent-task";
import { REPLACED } from "@/released/snapshot";

interface Sample {
  /** Only the first message of each kind is kept. */
  kind: string;
  from: "agent" | "console";
  name: string;
  message: unknown;
}
const samples = new Map<string, Sample>();
const taskTypes = new Map<string, string>();

const secretName = /^(authkey|password|passwd)$/i;
const withoutSecrets = (message: unknown): unknown =>
  JSON.parse(JSON.stringify(message), (name, value) =>
    secretName.test(name) && typeof value === "string" ? REPLACED : value,
  );
function keep(from: Sample["from"], name: string, message: unknown, ...kinds: unknown[]): void {
  const kind = [name, ...kinds].join(" ");
  if (!samples.has(kind)) samples.set(kind, { kind, from, name, message: withoutSecrets(message) });
}

/** Features add lists to a server's report. The first report has none of them filled. */
const filledLists = (host: object | null | undefined): string[] =>
  Object.entries(host ?? {}).flatMap(([name, value]) =>
    Array.isArray(value) && value.length > 0 ? name : [],
  );

function record(name: string, message: unknown): void {
  const told = message as {
    id?: string;
    type?: string;
    taskId?: string;
    outcome?: string;
    step?: { state: string };
    host?: object | null;
    view?: { engine: string } | null;
    events?: { kind: string }[];
  };
  const fromConsole = name === "task" || name === "welcome";
  if (name === "task") taskTypes.set(told.id ?? "", told.type ?? "");
  const kinds: Record<string, unknown[]> = {
    task: [told.type],
    "task-step": [told.step?.state],
    "task-end": [taskTypes.get(told.taskId ?? ""), told.outcome],
    report: [told.host ? "host" : "no-host", told.view?.engine ?? "no-view", ...filledLists(told.host)],
  };
  if (name !== "events") keep(fromConsole ? "console" : "agent", name, message, ...(kinds[name] ?? []));
  else for (const event of told.events ?? []) keep("agent", name, { events: [event] }, event.kind);
}

/** Records the messages between agents and every console that this process starts afterwards. */
export function recordAgents(): void {
  const of = Server.prototype.of;
  const tapped = new WeakSet<Namespace>();
  Server.prototype.of = function (this: Server, ...parts: Parameters<typeof of>) {
    const namespace = of.apply(this, parts);
    if (parts[0] === "/agent" && !tapped.has(namespace)) {
      tapped.add(namespace);
      namespace.use((socket: Socket, proceed) => {
        keep("agent", "greeting", socket.handshake.auth);
        socket.onAny((name: string, message: unknown) => record(name, message));
        socket.onAnyOutgoing((name: string, message: unknown) => record(name, message));
        proceed();
      });
    }
    return namespace;
  } as typeof of;
}

/** The content of `agents.json`. */
export async function recordedAgents(): Promise<string> {
  // An agent renews its certificate only after weeks, so its own code creates the request here.
  const { request } = await makeKeyAndRequest(randomBytes(16).toString("hex"));
  keep("agent", "renew", { certificateRequest: request });
  // The tasks that agents of this commit accept. They refuse a task with an unknown field.
  const taskForms = Object.fromEntries(
    Object.entries(agentTasks).map(([type, { input }]) => [
      type,
      z.toJSONSchema(input, { io: "input", unrepresentable: "any" }),
    ]),
  );
  return JSON.stringify({ samples: [...samples.values()], taskForms });
}
