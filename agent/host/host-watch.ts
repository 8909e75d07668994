import type { HostNetwork } from "@/agent/host/host-report";
import { readInterfaces } from "@/agent/host/interfaces";
import { DebouncedJob } from "@/agent/watch/debounced-job";
import type { HostReport } from "@/protocol/host-report";

/** Adapters and gateways are read again after this time even if no change was reported. */
const NETWORK_HOLDS_MS = 60_000;
/** A change of the network may start a failover, which needs the processor more than the full report does. */
const FULL_REPORT_DELAY_MS = 250;

export interface HostWatchParts {
  /** Reads this server's report; a given `network` is reused instead of read. */
  readHost(network: HostNetwork | null): Promise<HostReport>;
  /** For tests; default: `ip -json addr`. */
  readInterfaces?(): Promise<HostReport["interfaces"]>;
  /** The latest report; null before the first. */
  known(): HostReport | null;
  take(now: HostReport): void;
  failed(what: string): (error: unknown) => void;
}

/**
 * Keeps the report of this server up to date. A full report runs a dozen programs. Adapters are also read separately,
 * so that an unplugged cable is reported at once.
 */
export class HostWatch {
  readonly #host: DebouncedJob;
  readonly #interfaces: DebouncedJob;
  #fullReportDue: NodeJS.Timeout | undefined;
  #interfacesReadAt = Number.NEGATIVE_INFINITY;
  #network = { changedAt: 0, readAt: Number.NEGATIVE_INFINITY };

  constructor(parts: HostWatchParts) {
    const readAdapters = parts.readInterfaces ?? readInterfaces;
    this.#host = new DebouncedJob(async () => {
      const begun = performance.now();
      const { changedAt, readAt } = this.#network;
      const holds = readAt > changedAt && begun - readAt < NETWORK_HOLDS_MS;
      const now = await parts.readHost(holds ? parts.known() : null);
      if (!holds) this.#network.readAt = begun;
      const known = parts.known();
      // The adapters may have been read again since this report began.
      const older = known && this.#interfacesReadAt > begun;
      parts.take(older ? { ...now, interfaces: known.interfaces } : now);
    }, parts.failed("the host"));
    this.#interfaces = new DebouncedJob(async () => {
      const interfaces = await readAdapters();
      const known = parts.known();
      if (!known) return;
      this.#interfacesReadAt = performance.now();
      parts.take({ ...known, at: Date.now(), interfaces });
    }, parts.failed("the adapters"));
  }

  /** Reads the full report. */
  trigger(): void {
    this.#host.trigger();
  }

  /** Reads the adapters, then the full report: an adapter, address or route changed. */
  triggerInterfaces(): void {
    this.#network.changedAt = performance.now();
    this.#interfaces.trigger();
    this.#fullReportDue ??= setTimeout(() => {
      this.#fullReportDue = undefined;
      this.#host.trigger();
    }, FULL_REPORT_DELAY_MS);
  }

  stop(): void {
    clearTimeout(this.#fullReportDue);
    this.#host.stop();
    this.#interfaces.stop();
  }
}
