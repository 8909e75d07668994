import { once } from "node:events";
import { readFile, rm } from "node:fs/promises";
import { connect as connectTcp, type Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { readIdentity, writeIdentity } from "@/agent/join/identity";
import { log } from "@/agent/log";
import { paths } from "@/agent/paths";
import type { Executor } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { agentPortSchema } from "@/features/console-pair/protocol";
import { problemError } from "@/protocol/phrase";

const EXPECTED = `${paths.configuration}/expected-console.json`;
const RETRY_MS = 2000;
const CONNECT_MS = 5000;

let isWaiting = false;

export const expectConsole: Executor<"console.expect"> = async ({ at }) => {
  if (!at) {
    await rm(EXPECTED, { force: true });
    return {};
  }
  if (!(await connects(connectTcp(at), "connect")))
    throw problemError({
      code: "console-pair.unreachable",
      params: { host: at.host, port: String(at.port) },
    });
  await writeAtomically(EXPECTED, JSON.stringify(at), 0o600);
  await followConsole();
  return {};
};

/** Waits in the background for the console at its expected address, if there is one. */
export async function followConsole(): Promise<void> {
  if (isWaiting) return;
  isWaiting = true;
  void waitForConsole()
    .catch((error) => log.error({ err: error }, "the agent cannot follow the console to its new address"))
    .finally(() => {
      isWaiting = false;
    });
}

/** Only the moved console has a certificate of this agent's authority, so a failed move leaves the agent where it is. */
async function waitForConsole(): Promise<void> {
  for (;;) {
    const [text, identity] = await Promise.all([
      readFile(EXPECTED, "utf8").catch(ifMissing(null)),
      readIdentity(),
    ]);
    if (text === null || !identity) return;
    const at = agentPortSchema.parse(JSON.parse(text));
    if (await connects(connectTls({ ...at, ca: identity.ca }), "secureConnect")) {
      await writeIdentity({ ...identity, console: at });
      await rm(EXPECTED, { force: true });
      log.info({ console: at }, "the console has moved; systemd restarts the agent");
      process.kill(process.pid, "SIGTERM");
      return;
    }
    await pause(RETRY_MS);
  }
}

const connects = (socket: Socket, event: "connect" | "secureConnect"): Promise<boolean> =>
  once(socket, event, { signal: AbortSignal.timeout(CONNECT_MS) })
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy());
