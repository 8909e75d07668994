import { readFile, writeFile } from "node:fs/promises";
import { request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { RECORDED_NODES, type Recording } from "@/bench/scale/recording";
import type { AgentIdentity } from "@/bench/scale/simulated-agent";
import { SimulatedCluster } from "@/bench/scale/simulated-cluster";
import { command } from "@/lab/run-command";
import type { ConsoleClient } from "@/lab/stand/console-client";
import type { ConsoleProcess } from "@/lab/stand/console-process";
import { until } from "@/lab/stand/until";
import { joinAnswerSchema } from "@/protocol/join";

const AT_ONCE = 5;

/** Joins and adopts simulated clusters through the API, then connects them all. Those of an earlier run are reused. */
export async function openFleet(
  server: ConsoleProcess,
  client: ConsoleClient,
  recording: Recording,
  count: number,
): Promise<SimulatedCluster[]> {
  const file = join(server.dataDir, "simulated-agents.json");
  const known: Record<string, AgentIdentity[]> = JSON.parse(await readFile(file, "utf8").catch(() => "{}"));
  if (Object.keys(known).length > count) throw new Error(`${server.dataDir} has more than ${count} clusters`);
  const start = (name: string) => new SimulatedCluster(name, recording, server.agentPort, known[name] ?? []);
  const joinServer = await joiner(server);
  const adopt = async (name: string) => {
    const { line } = await client.call("createJoinToken", { body: { uses: RECORDED_NODES.length } });
    const secret = /usj1\.\w{64}\.([\w-]{43})/.exec(line)?.[1] ?? "";
    const identities: AgentIdentity[] = [];
    for (const node of RECORDED_NODES) identities.push(await joinServer(`${name}-${node}`, secret));
    known[name] = identities;
    const cluster = start(name);
    try {
      await until(`${name} connects`, 60, async () => cluster.agents.every(({ connected }) => connected));
      await client.operate({ type: "cluster.adopt", serverIds: identities.map(({ serverId }) => serverId) });
    } finally {
      cluster.close();
    }
  };
  const names = Array.from({ length: count }, (_, index) => `site${index + 1}`);
  const missing = names.filter((name) => !known[name]);
  const hasGrown = missing.length > 0;
  while (missing.length > 0) {
    await Promise.all(missing.splice(0, AT_ONCE).map(adopt));
    await writeFile(file, JSON.stringify(known), { mode: 0o600 });
  }
  // The console sets the interval of its pings when it starts, and its peak memory would be that of the adoption.
  if (hasGrown) await server.stop().then(() => server.start());
  return names.map(start);
}

/** All agents share one key. Each gets its own certificate. */
async function joiner({ dataDir, agentPort: port }: ConsoleProcess) {
  const keyFile = join(dataDir, "simulated-agents.key");
  const certificateRequest = await command([
    ...["openssl", "req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"],
    ...["-nodes", "-subj", "/CN=bench", "-keyout", keyFile],
  ]);
  const key = await readFile(keyFile, "utf8");
  return async (hostname: string, secret: string): Promise<AgentIdentity> => {
    const answer = await new Promise((resolve, reject) => {
      // The console's CA comes with the answer.
      const options = {
        host: "127.0.0.1",
        port,
        path: "/join",
        method: "POST",
        rejectUnauthorized: false,
        agent: false,
      };
      request(options, (response) => resolve(json(response)))
        .on("error", reject)
        .end(JSON.stringify({ hostname, secret, certificateRequest }));
    });
    const { data } = joinAnswerSchema.safeParse(answer);
    if (!data) throw new Error(`${hostname} could not join: ${JSON.stringify(answer)}`);
    return { serverId: data.serverId, key, cert: data.certificate, ca: data.ca };
  };
}
