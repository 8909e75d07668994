import type { Recording } from "@/bench/scale/recording";
import { produced } from "@/bench/scale/simulated-agent";
import type { SimulatedCluster } from "@/bench/scale/simulated-cluster";

const TICK_MS = 20;

export interface Rates {
  /** Per second, including those of failovers. */
  events: number;
  /** Per minute. */
  failovers: number;
}

/** Drives the clusters: their idle reports always; failovers and events at the given rates. */
export class Traffic {
  readonly #timer = setInterval(() => this.#tick(), TICK_MS);
  #load: { rates: Rates; since: number; eventsBefore: number; failovers: number } | null = null;

  constructor(
    private readonly fleet: SimulatedCluster[],
    private readonly recording: Recording,
  ) {}

  /** null: all clusters become healthy and idle. */
  load(rates: Rates | null): void {
    this.#load = rates && { rates, since: Date.now(), eventsBefore: produced.events, failovers: 0 };
    if (!rates) for (const cluster of this.fleet) if (!cluster.isIdle) cluster.rest();
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #tick(): void {
    for (const cluster of this.fleet) cluster.advance();
    const load = this.#load;
    if (!load) return;
    const seconds = (Date.now() - load.since) / 1000;
    const idle = this.fleet.filter(({ isIdle }) => isIdle);
    for (; load.failovers < (seconds * load.rates.failovers) / 60; load.failovers++) anyOf(idle)?.failOver();
    // Events of heartbeat links fill up the rate: they are stored and shown, but are no incidents.
    const fillers = this.recording.failover.steps.flatMap(({ event }) =>
      event?.kind.startsWith("link-") ? event : [],
    );
    for (let sent = produced.events - load.eventsBefore; sent < seconds * load.rates.events; sent++) {
      const event = anyOf(fillers);
      if (event) anyOf(anyOf(idle)?.agents ?? [])?.record(event);
    }
  }
}

const anyOf = <T>(all: readonly T[]): T | undefined => all[Math.floor(Math.random() * all.length)];
