import { randomUUID } from "node:crypto";
import { z } from "zod";
import { Mutex } from "@/common/mutex";
import { DAY_MS } from "@/common/time-units";
import type { MaintenanceWindow, WindowRequest } from "@/features/maintenance-windows/protocol";
import { problemError } from "@/protocol/phrase";
import type { Database } from "@/server/database/database";

/** What the window still has to do with Pacemaker's maintenance mode. */
const pendingSchema = z.enum(["begin", "end"]).nullable();
export type StoredWindow = MaintenanceWindow & { clusterId: string; pending: z.infer<typeof pendingSchema> };

/** Forms give times to the minute. */
const JUST_NOW_MS = 60_000;
const MOST_PLANNED = 100;
/** Notifications look at the failures of the last day, and ask whether they began in a window. */
const RECENT_MS = 2 * DAY_MS;

/** All windows, cached by cluster. */
export class WindowStore {
  readonly #clusters = new Map<string, Record<"all" | "recent", StoredWindow[]>>();
  readonly #changing = new Mutex();

  constructor(private readonly database: Database) {}

  async load(clusterId: string): Promise<void> {
    const rows = await this.database.prisma.maintenanceWindow.findMany({
      where: { clusterId },
      orderBy: { from: "asc" },
    });
    const all = rows.map((row) => ({
      ...row,
      from: row.from.getTime(),
      to: row.to.getTime(),
      pending: pendingSchema.parse(row.pending),
    }));
    const recent = all.filter(({ to, pending }) => pending !== null || to > Date.now() - RECENT_MS);
    this.#clusters.set(clusterId, { all, recent });
  }

  /** The earliest first. */
  of(clusterId: string): readonly StoredWindow[] {
    return this.#clusters.get(clusterId)?.all ?? [];
  }

  /** Without those that ended days ago: for the scheduler, and for every report of an agent. */
  recent(clusterId: string): readonly StoredWindow[] {
    return this.#clusters.get(clusterId)?.recent ?? [];
  }

  planned(clusterId: string): StoredWindow[] {
    return this.recent(clusterId).filter(({ from }) => from > Date.now());
  }

  /** A window never begins in the past: that would take outages out of the availability afterwards. */
  add(
    clusterId: string,
    { from: asked, minutes, ...plan }: WindowRequest,
    by: string,
  ): Promise<MaintenanceWindow> {
    return this.#change(clusterId, async () => {
      const now = Date.now();
      if (asked !== null && asked < now - JUST_NOW_MS)
        throw problemError({ code: "input.invalid", detail: { fields: { from: "time.past" } } });
      const from = Math.max(asked ?? now, now);
      const to = from + minutes * 60_000;
      if (from > now && this.planned(clusterId).length >= MOST_PLANNED)
        throw problemError({ code: "maintenance-window.too-many", params: { count: MOST_PLANNED } });
      if (this.recent(clusterId).some((other) => other.from < to && from < other.to))
        throw problemError({ code: "maintenance-window.overlaps" });
      const window = { id: randomUUID(), from, to, by, ...plan };
      const pending = plan.unmanaged ? "begin" : null;
      await this.database.prisma.maintenanceWindow.create({
        data: { ...window, clusterId, pending, from: new Date(from), to: new Date(to) },
      });
      return window;
    });
  }

  end(clusterId: string, id: string): Promise<void> {
    return this.#change(clusterId, async () => {
      const { maintenanceWindow } = this.database.prisma;
      const window = this.of(clusterId).find((each) => each.id === id);
      if (!window) throw problemError({ code: "maintenance-window.unknown" });
      const now = Date.now();
      if (window.from > now) await maintenanceWindow.delete({ where: { id } });
      else if (window.to > now) {
        // A maintenance that has not begun is no longer wanted, so it is not reported as skipped.
        const pending = window.pending === "begin" ? null : window.pending;
        await maintenanceWindow.update({ where: { id }, data: { to: new Date(now), pending } });
      }
    });
  }

  /** Deletes the windows of one creator that have not begun. Returns how many. */
  dropPlanned(clusterId: string, by: string): Promise<number> {
    return this.#change(clusterId, async () => {
      const where = { clusterId, by, from: { gt: new Date() } };
      return (await this.database.prisma.maintenanceWindow.deleteMany({ where })).count;
    });
  }

  async setPending({ id, clusterId }: StoredWindow, pending: StoredWindow["pending"]): Promise<void> {
    await this.#change(clusterId, () =>
      this.database.prisma.maintenanceWindow.updateMany({ where: { id }, data: { pending } }),
    );
  }

  /** One change at a time, so that each is checked against the result of the previous one. */
  #change<Result>(clusterId: string, write: () => Promise<Result>): Promise<Result> {
    return this.#changing.run(async () => {
      this.database.require();
      const result = await write();
      await this.load(clusterId);
      return result;
    });
  }
}
