import { once } from "node:events";
import { setTimeout as pause } from "node:timers/promises";
import { io } from "socket.io-client";
import { largeCib, largestReports, oddEvents, refusedMessages } from "@/bench/scale/noisy-messages";
import type { AgentIdentity } from "@/bench/scale/simulated-agent";
import { agentRates, weightOf } from "@/protocol/agent-limits";
import { PULSE_EVERY_MS } from "@/protocol/agent-messages";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { ClusterView } from "@/protocol/cluster-view";
import type { HostReport } from "@/protocol/host-report";

/** The agent that sends all that it can. It is a process of its own, so that its work does not delay the measuring one. */
export interface Noise {
  /** `steady`: just below the rates, so that the console believes and shows everything. `flood`: as fast as the console reads. */
  manner: "steady" | "flood";
  /** The bench's console on loopback. */
  port: number;
  identity: AgentIdentity;
  host: HostReport;
  view: ClusterView;
  cib: string;
}

process.on("disconnect", () => process.exit());
const [{ manner, port, identity, host, view, cib }] = (await once(process, "message")) as [Noise];
const { key, cert, ca } = identity;
const socket = io(`https://127.0.0.1:${port}/agent`, {
  transports: ["websocket"],
  auth: { protocol: PROTOCOL_VERSION },
  reconnectionDelay: 50,
  reconnectionDelayMax: 250,
  key,
  cert,
  ca,
});
socket.on("task", ({ id, type }: { id: string; type: string }, ack: (answer: object) => void) => {
  ack({ accepted: true });
  const result = type === "cib.read" ? { xml: largeCib(cib), epoch: "1.0.0" } : {};
  socket.emit("task-end", { taskId: id, outcome: "succeeded", result });
});
const pulse = () => ({ at: Date.now(), reportSequence: 0 });
setInterval(() => socket.connected && socket.emit("pulse", pulse()), PULSE_EVERY_MS);
let batches = 0;
setInterval(() => socket.connected && socket.emit(...oddEvents(batches++)), manner === "flood" ? 100 : 4000);

for (let round = 1; ; round++) {
  if (!socket.connected) await new Promise<void>((resolve) => socket.once("connect", resolve));
  const refused = manner === "flood" ? refusedMessages(host) : [];
  for (const message of [...largestReports(host, view, round), ...refused]) {
    socket.emit(...message);
    if (manner === "flood") continue;
    await pause((weightOf(JSON.stringify(message)).weight * 1000) / agentRates.weight.perSecond / 0.9);
  }
  process.send?.("round");
  // The answer comes when the console has read the round.
  await socket
    .timeout(60_000)
    .emitWithAck("pulse", pulse())
    .catch(() => null);
}
