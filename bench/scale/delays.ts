import { RECORDED_NODES } from "@/bench/scale/recording";
import type { SimulatedBrowsers } from "@/bench/scale/simulated-browsers";
import type { SimulatedCluster } from "@/bench/scale/simulated-cluster";

const PROBE_EVERY_MS = 230;

/** Measures how long reports and events take from an agent to a browser. What never arrives takes infinitely long. */
export class Delays {
  readonly #seen: { at: number; eventId: number; probe: number }[] = [];
  readonly #probes: number[] = [];
  readonly #timer: NodeJS.Timeout;

  /** One node of `probed` reports the current time in a field that the cluster's state shows. */
  constructor(browsers: SimulatedBrowsers, { name, agents: [agent] }: SimulatedCluster) {
    const id = Object.values(browsers.state?.clusters ?? {}).find((each) => each.name === name)?.id ?? "";
    browsers.onState = ({ newestEventId: eventId, clusters }) => {
      const probe = clusters[id]?.nodes[`${name}-${RECORDED_NODES[0]}`]?.scheduling?.since ?? 0;
      this.#seen.push({ at: Date.now(), eventId, probe });
    };
    this.#timer = setInterval(() => {
      const view = agent?.latest.view;
      const scheduling = { since: Date.now(), pause: null };
      if (view?.fitness) agent?.report({ view: { ...view, fitness: { ...view.fitness, scheduling } } });
      this.#probes.push(scheduling.since);
    }, PROBE_EVERY_MS);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  ofReports(): number[] {
    return this.#delays(
      "probe",
      this.#probes.map((at) => ({ id: at, at })),
    );
  }

  /** `events`: by ascending id. Browsers learn of an event by the newest id. */
  ofEvents(events: { id: number; at: number }[]): number[] {
    return this.#delays("eventId", events);
  }

  #delays(field: "probe" | "eventId", sent: { id: number; at: number }[]): number[] {
    let index = 0;
    return sent.map(({ id, at }) => {
      while ((this.#seen[index]?.[field] ?? id) < id) index++;
      return (this.#seen[index]?.at ?? Number.POSITIVE_INFINITY) - at;
    });
  }
}
