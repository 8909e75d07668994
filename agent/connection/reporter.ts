import { isDeepStrictEqual } from "node:util";
import type { ClusterView } from "@/protocol/cluster-view";
import type { ProcessWatch } from "@/protocol/detection";
import { isWorthReporting } from "@/protocol/host-changes";
import type { HostReport } from "@/protocol/host-report";

export interface Report {
  sequence: number;
  host: HostReport | null;
  view: ClusterView | null;
}

/** Keeps the latest host report and view, and sends them when they change. */
export class Reporter {
  #host: HostReport | null = null;
  #view: ClusterView | null = null;
  #sequence = 0;

  constructor(private readonly send: (report: Report) => void) {}

  get sequence(): number {
    return this.#sequence;
  }

  get host(): HostReport | null {
    return this.#host;
  }

  get view(): ClusterView | null {
    return this.#view;
  }

  takeHost(host: HostReport): void {
    if (!isWorthReporting(host, this.#host)) return;
    this.#host = host;
    this.#tell(host, null);
  }

  takeView(view: ClusterView): void {
    if (this.#view && isDeepStrictEqual({ ...view, at: 0 }, { ...this.#view, at: 0 })) return;
    this.#view = view;
    this.#tell(null, view);
  }

  /** Sends the last view again with this watch replaced, without waiting for the next reading. */
  takeWatch(watch: ProcessWatch): void {
    const view = this.#view;
    if (!view?.pacemaker?.watches) return;
    const watches = view.pacemaker.watches.map((each) => (each.resource === watch.resource ? watch : each));
    this.takeView({ ...view, pacemaker: { ...view.pacemaker, watches } });
  }

  /** After each connection, because the console may have been restarted. */
  tellAll(): void {
    if (this.#host || this.#view) this.#tell(this.#host, this.#view);
  }

  #tell(host: HostReport | null, view: ClusterView | null): void {
    this.#sequence += 1;
    this.send({ sequence: this.#sequence, host, view });
  }
}
