import type { Reporter } from "@/agent/connection/reporter";
import { removeDeadIpc } from "@/agent/corosync/dead-ipc";
import type { EventDelivery } from "@/agent/events/event-delivery";
import { viewEvents } from "@/agent/events/view-events";
import type { HostWatch } from "@/agent/host/host-watch";
import { logReadFailure } from "@/agent/log-read-failure";
import { readClusterView } from "@/agent/watch/cluster-view";
import { DebouncedJob } from "@/agent/watch/debounced-job";
import { Lateness } from "@/agent/watch/lateness";
import type { ViewSources } from "@/agent/watch/view-sources";

/** A view is overdue when reading the next one takes this long, and this many times the usual duration on this host. */
const OVERDUE = { ms: 1000, times: 4 };
/** The first change is read at once; what follows from it comes with the next reading. */
const DELAY_MS = { first: 1, next: 50 };
const LONGEST_CYCLE_MS = 600;

/** On a slow host, reading without a break would take a quarter of the processor from a failover. */
const pauseAfter = (readingMs: number): number =>
  Math.max(DELAY_MS.next, Math.min(4 * (readingMs - DELAY_MS.next), LONGEST_CYCLE_MS - readingMs));

interface Parts {
  sources: ViewSources;
  reporter: Reporter;
  events: EventDelivery;
  host: HostWatch;
  /** Triggered after each reading. */
  followers: Pick<DebouncedJob, "trigger">[];
}

/** Reads this node's view of the cluster, reports it, and records the events that follow from its changes. */
export class ViewWatch {
  readonly #job: DebouncedJob;
  readonly #reading = new Lateness(OVERDUE);
  #readAt = performance.now();

  constructor(private readonly parts: Parts) {
    this.#job = new DebouncedJob(
      () => this.#read(),
      logReadFailure("the cluster"),
      pauseAfter,
      DELAY_MS.first,
    );
  }

  /** When the last reading ended, by `performance.now()`. */
  get readAt(): number {
    return this.#readAt;
  }

  trigger(): void {
    this.#job.trigger();
  }

  /** Also reads Pacemaker's status again: it can change while the CIB stays the same. */
  triggerPacemaker(): void {
    this.parts.sources.pacemaker.outdate();
    this.#job.trigger();
  }

  stop(): void {
    this.#job.stop();
  }

  async #read(): Promise<void> {
    const { sources, reporter, events, host, followers } = this.parts;
    const before = reporter.view;
    const now = await this.#reading.watch(readClusterView(sources, before), () => {
      if (before) reporter.takeView({ ...before, overdue: true });
    });
    this.#readAt = performance.now();
    if (before) events.record(...viewEvents(before, now));
    if (before?.engine !== now.engine) {
      host.trigger();
      if (now.engine === "running")
        void removeDeadIpc().catch(logReadFailure("the memory of ended processes"));
    }
    reporter.takeView(now);
    events.trigger();
    for (const follower of followers) follower.trigger();
  }
}
