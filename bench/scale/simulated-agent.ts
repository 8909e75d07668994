import { randomUUID } from "node:crypto";
import { Agent } from "node:https";
import { createSecureContext } from "node:tls";
import { io, type Socket } from "socket.io-client";
import type { Step } from "@/bench/scale/recording";
import { ACCEPTED_WITHIN_MS, PULSE_EVERY_MS, PULSES_PER_ANSWER, paceSchema } from "@/protocol/agent-messages";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { AgentEvent } from "@/protocol/event";
import { isWorthReporting } from "@/protocol/host-changes";

export interface AgentIdentity {
  serverId: string;
  key: string;
  cert: string;
  ca: string;
}
type Report = Pick<Step, "host" | "view">;

/** By all agents of this process. */
export const produced = { events: 0, reports: 0 };

/** Speaks the agent's protocol over mutual TLS, with the real agent's timeouts, and keeps events until they are acknowledged. */
export class SimulatedAgent {
  latest: Report = {};
  readonly waiting: AgentEvent[] = [];
  readonly #boot = randomUUID();
  readonly #socket: Socket;
  #pulse: NodeJS.Timeout;
  #reports = 0;
  #events = 0;
  #isSending = false;
  #isRunning = false;

  /** @param results task type → its result; other tasks are refused */
  constructor(
    port: number,
    hostname: string,
    { key, cert, ca }: AgentIdentity,
    results: Record<string, unknown>,
  ) {
    // One process plays thousands of agents: it cannot parse their keys again for every attempt.
    const agent = new Agent({ secureContext: createSecureContext({ key, cert, ca }), maxCachedSessions: 0 });
    const socket = io(`https://127.0.0.1:${port}/agent`, {
      transportOptions: { websocket: { agent } },
      transports: ["websocket"],
      auth: { protocol: PROTOCOL_VERSION },
      reconnectionDelay: 250,
      reconnectionDelayMax: 5000,
      timeout: ACCEPTED_WITHIN_MS,
      autoConnect: false,
      forceNew: true,
    });
    this.#socket = socket;
    let pulseEveryMs = PULSE_EVERY_MS;
    socket.on("pace", (message) => ({ pulseEveryMs } = paceSchema.parse(message)));
    socket.on("connect", () => {
      socket.emit(
        "hello",
        { hostname, agentVersion: "bench", bootId: this.#boot, instance: this.#boot },
        () => {},
      );
      this.#send(this.latest);
    });
    socket.on("task", ({ id, type }: { id: string; type: string }, ack: (answer: object) => void) => {
      const result = type === "host.report" ? this.latest.host : results[type];
      if (!result)
        return ack({ accepted: false, problem: { code: "task.unknown", message: "Not recorded." } });
      ack({ accepted: true });
      socket.emit("task-end", { taskId: id, outcome: "succeeded", result }, () => {});
    });
    let pulses = Math.floor(Math.random() * PULSES_PER_ANSWER);
    const pulse = () => {
      this.#pulse = setTimeout(pulse, pulseEveryMs);
      if (this.#isRunning && !socket.active) socket.connect();
      const ack = pulses++ % PULSES_PER_ANSWER === 0 ? [() => {}] : [];
      if (socket.connected) socket.emit("pulse", { at: Date.now(), reportSequence: this.#reports }, ...ack);
      void this.#sendEvents();
    };
    this.#pulse = setTimeout(pulse, Math.random() * PULSE_EVERY_MS);
  }

  get connected(): boolean {
    return this.#socket.connected;
  }

  /** Also starts an agent that is not running. */
  report({ host = null, view = null }: Report): void {
    if (host && !view && this.#isRunning && !isWorthReporting(host, this.latest.host ?? null)) return;
    this.latest = { host: host ?? this.latest.host, view: view ?? this.latest.view };
    if (!this.#isRunning) this.#socket.connect();
    this.#isRunning = true;
    this.#send({ host, view });
  }

  record(event: AgentEvent): void {
    this.waiting.push({ ...event, boot: this.#boot, sequence: ++this.#events, at: Date.now() });
    produced.events += 1;
    void this.#sendEvents();
  }

  crash(): void {
    this.#isRunning = false;
    this.latest = {};
    this.#socket.disconnect();
  }

  close(): void {
    clearTimeout(this.#pulse);
    this.crash();
  }

  #send({ host = null, view = null }: Report): void {
    if (!this.connected) return;
    this.#socket.emit("report", { sequence: ++this.#reports, host, view });
    produced.reports += 1;
  }

  async #sendEvents(): Promise<void> {
    if (this.#isSending) return;
    this.#isSending = true;
    while (this.connected && this.waiting.length > 0) {
      const events = this.waiting.slice(0, 200);
      const ack = await this.#socket
        .timeout(10_000)
        .emitWithAck("events", { events })
        .catch(() => null);
      if (ack) this.waiting.splice(0, events.length);
    }
    this.#isSending = false;
  }
}
