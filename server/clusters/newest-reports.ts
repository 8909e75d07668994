import { sameClock, sameFacts } from "@/protocol/host-changes";
import type { NodeReport } from "@/server/clusters/evidence";

type Reported = Pick<NodeReport, "host" | "view" | "isHostOld">;

/** What each agent reported last, by server id. */
export class NewestReports {
  readonly #reports = new Map<string, Reported>();

  of(serverId: string): Reported {
    return this.#reports.get(serverId) ?? { host: null, view: null };
  }

  /** Agents send null for a part that has not changed. Returns false if only measurements changed, as they do all the time. */
  take(serverId: string, { host, view }: Reported): boolean {
    const before = this.of(serverId);
    const kept = before.isHostOld ? null : before.host;
    this.#reports.set(serverId, { host: host ?? kept, view: view ?? before.view });
    if (view || before.isHostOld || !host || !before.host) return true;
    return !sameFacts(host, before.host) || !sameClock(host.clock, before.host.clock);
  }

  /** Drops a server's view and doubts its host report, because it may have restarted. Returns whether there was a view. */
  endView(serverId: string): boolean {
    const { host, view } = this.of(serverId);
    this.#reports.set(serverId, { host, view: null, isHostOld: host !== null });
    return view !== null;
  }
}
