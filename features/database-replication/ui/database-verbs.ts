import { clusterReady } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { Verb } from "@/components/verbs/verb";
import type { Target } from "@/components/verbs/verb-target";

const dialogs = () => import("@/features/database-replication/ui/database-dialogs");

const newDatabase = lazyDialog("new-database", () =>
  import("@/features/database-replication/ui/new-database").then((m) => m.NewDatabase),
);

const databaseOf = ({ cluster, place }: Target) =>
  cluster?.databases.find(({ name, groups }) =>
    place?.kind === "group" ? groups.includes(place.name) : place?.kind === "resource" && name === place.name,
  );

const onDatabase = (
  dialog: ReturnType<typeof lazyDialog<{ clusterId: string; resource: string }>>,
): Pick<Verb, "on" | "concerns" | "unavailable" | "run"> => ({
  on: ["resource"],
  concerns: (target) => databaseOf(target) !== undefined,
  unavailable: (target) => clusterReady(target) ?? (databaseOf(target) ? null : "no-replicated-database"),
  run: (target) => {
    const { place } = target;
    if (place?.kind !== "resource" && place?.kind !== "group") return null;
    const resource = databaseOf(target)?.name ?? place.name;
    return { do: "dialog", dialog: dialog({ clusterId: place.clusterId, resource }) };
  },
});

export const databaseVerbs: readonly Verb[] = [
  {
    id: "new-database",
    label: "databases.verbs.new-database",
    asks: "database.create",
    on: ["cluster", "groups", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: ({ cluster, answers }) =>
      cluster && { do: "dialog", dialog: newDatabase({ clusterId: cluster.id, product: answers?.product }) },
  },
  {
    id: "switch-database",
    label: "databases.verbs.switch-database",
    asks: "group.move",
    section: "state",
    ...onDatabase(lazyDialog("switch-database", () => dialogs().then((m) => m.SwitchOver))),
    on: ["group"],
  },
  {
    id: "database-mode",
    label: "databases.verbs.database-mode",
    asks: "configuration.change",
    section: "state",
    ...onDatabase(lazyDialog("database-mode", () => dialogs().then((m) => m.ChangeMode))),
    on: ["group"],
  },
  {
    id: "promote-database",
    label: "databases.verbs.promote-database",
    asks: "database.promote",
    section: "state",
    ...onDatabase(lazyDialog("promote-database", () => dialogs().then((m) => m.ForcePromotion))),
  },
  {
    id: "add-standby",
    label: "databases.verbs.add-standby",
    asks: "database.add-standby",
    section: "state",
    ...onDatabase(lazyDialog("add-standby", () => dialogs().then((m) => m.AddStandby))),
    on: ["group"],
  },
  {
    id: "copy-database",
    label: "databases.verbs.copy-database",
    asks: "database.copy",
    section: "state",
    ...onDatabase(lazyDialog("copy-database", () => dialogs().then((m) => m.RebuildStandby))),
  },
  {
    id: "repair-database",
    label: "databases.verbs.repair-database",
    asks: "database.repair",
    section: "state",
    ...onDatabase(lazyDialog("repair-database", () => dialogs().then((m) => m.RepairDatabase))),
  },
  {
    id: "release-database-log",
    label: "databases.verbs.release-database-log",
    asks: "database.release-log",
    section: "state",
    ...onDatabase(lazyDialog("release-database-log", () => dialogs().then((m) => m.ReleaseLog))),
    on: ["group"],
  },
  {
    id: "delete-database",
    label: "databases.verbs.delete-database",
    asks: "application.delete",
    section: "end",
    ...onDatabase(lazyDialog("delete-database", () => dialogs().then((m) => m.RemoveReplication))),
    on: ["group"],
  },
];
