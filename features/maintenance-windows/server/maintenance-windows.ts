import { isOpen, type maintenanceWindowApi, type WindowsOf } from "@/features/maintenance-windows/protocol";
import { maintenanceSchedule } from "@/features/maintenance-windows/server/maintenance-mode";
import { WindowStore } from "@/features/maintenance-windows/server/window-store";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";
import type { DeleteWithCluster } from "@/server/clusters/definition-store";
import { type FeatureParts, oncePerConsole } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import { pageOf } from "@/server/http/list-page";
import { requireInPerson } from "@/server/identity/caller-guard";
import type { Schedule } from "@/server/schedule/schedule";
import type { Ending } from "@/server/shut-down";

const storeOf = oncePerConsole(({ database }) => new WindowStore(database));

export const maintenanceWindows =
  (parts: FeatureParts): WindowsOf =>
  (clusterId) =>
    storeOf(parts).of(clusterId);

/** Planned and open windows, and those of the last days. */
export const recentWindows =
  (parts: FeatureParts): WindowsOf =>
  (clusterId) =>
    storeOf(parts).recent(clusterId);

export const windowSchedule = (parts: FeatureParts): Schedule => maintenanceSchedule(parts, storeOf(parts));

export const maintenanceWindowHandlers = (
  parts: FeatureParts,
): Pick<Handlers, keyof typeof maintenanceWindowApi> => ({
  async listMaintenanceWindows({ params, query }) {
    const windows = storeOf(parts).of(parts.clusters.require(params.id).id);
    return pageOf([...windows].reverse(), query).map(
      ({ clusterId: _cluster, pending: _pending, ...window }) => window,
    );
  },
  async addMaintenanceWindow({ params, body, by }) {
    if (body.unmanaged) requireInPerson(by);
    return storeOf(parts).add(parts.clusters.require(params.id).id, body, by.user.name);
  },
  async endMaintenanceWindow({ params }) {
    await storeOf(parts).end(parts.clusters.require(params.id).id, params.window);
    return {};
  },
});

export async function startMaintenanceWindows(parts: FeatureParts): Promise<Ending[]> {
  const store = storeOf(parts);
  for (const { id } of parts.clusters.all()) await store.load(id);
  parts.clusters.addTroubles(openWindow(store));
  return [];
}

/** Shows everybody that a cluster is silenced, and for how long. */
const openWindow =
  (store: WindowStore): FindTrouble =>
  ({ cluster, now }) => {
    const window = store.recent(cluster.id).find((each) => isOpen(each, now));
    if (!window) return [];
    const { by, reason, from: since, to } = window;
    const minutes = Math.ceil((to - now) / 60_000);
    return [
      {
        kind: "maintenance-window",
        level: "notice",
        since,
        about: { kind: "cluster", name: cluster.name },
        phrase:
          minutes > 120
            ? phrase("attention.window-hours", { hours: Math.round(minutes / 60) })
            : phrase("attention.window-minutes", { minutes }),
        causes: reason === "" ? [] : [phrase("attention.window-reason", { by, reason })],
        remedies: [{ do: "maintenance-windows" }],
      },
    ];
  };

export const deleteMaintenanceWindows: DeleteWithCluster = (tx, clusterId) =>
  tx.maintenanceWindow.deleteMany({ where: { clusterId } });
