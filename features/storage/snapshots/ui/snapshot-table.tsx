"use client";
import { useLocale, useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useInstant } from "@/components/i18n/use-instant";
import { PlainTable } from "@/components/ui/plain-table";
import { sizeText } from "@/components/ui/size-text";
import { DialogButton } from "@/components/verbs/dialog-button";
import { isPinned } from "@/features/storage/snapshots/model/rollback";
import { enlargedSize } from "@/features/storage/snapshots/model/room";
import type { Snapshot, SnapshotDisk, StoreFacts } from "@/features/storage/snapshots/protocol";
import { EnlargeSnapshot } from "@/features/storage/snapshots/ui/enlarge-snapshot";
import { RollBack } from "@/features/storage/snapshots/ui/roll-back";
import { SnapshotFiles } from "@/features/storage/snapshots/ui/snapshot-files";

type Action = "files" | "mount" | "unmount" | "enlarge" | "rollBack" | "delete";
const columns = ["at", "node", "purpose", "used", "state"] as const;
const helpTopics: Partial<Record<Action, string>> = { enlarge: "enlarge-snapshot", rollBack: "roll-back" };

function actionsOf(store: StoreFacts, snapshot: Snapshot): Action[] {
  const { name, state, purpose, mountPoint } = snapshot;
  if (state === "merging") return [];
  const enlarge: Action[] = enlargedSize(store, snapshot) ? ["enlarge"] : [];
  if (state === "full" || purpose === "transfer") return [...enlarge, "delete"];
  if (isPinned(store, name)) return enlarge;
  return [
    ...enlarge,
    ...(mountPoint ? (["files", "unmount"] as const) : (["mount"] as const)),
    "rollBack",
    "delete",
  ];
}

/** The snapshots of a disk on all nodes, the newest first. */
export function SnapshotTable({
  clusterId,
  disk: { resource, stores },
}: {
  clusterId: string;
  disk: SnapshotDisk;
}) {
  const t = useTranslations("snapshots");
  const locale = useLocale();
  const instant = useInstant();
  const rows = stores
    .flatMap((store) => store.snapshots.map((each) => ({ ...each, node: store.node, store })))
    .sort((a, b) => b.at - a.at);
  const dialog = (action: Action, { name: snapshot, node, at, store }: (typeof rows)[number]) => {
    const named = { clusterId, resource, node, snapshot };
    if (action === "enlarge") return <EnlargeSnapshot {...named} />;
    if (action === "rollBack") return <RollBack named={named} store={store} at={instant(at)} />;
    const values = { disk: resource, node, at: instant(at) };
    const files = <SnapshotFiles named={named} title={t("one", values)} />;
    if (action === "files") return files;
    const form = {
      title: t("one", values),
      action: t(`${action}.action`),
      children: <p>{t(`${action}.text`, values)}</p>,
    };
    if (action === "delete")
      return <OperationForm {...form} danger draft={{ type: "snapshot.delete", ...named }} />;
    return (
      <OperationForm
        {...form}
        draft={{ type: "snapshot.mount", ...named, mounted: action === "mount" }}
        next={() =>
          action === "mount" && (
            <DialogButton kind="snapshot" element={files}>
              {t("files.action")}
            </DialogButton>
          )
        }
      />
    );
  };
  if (rows.length === 0) return <p className="text-ink-soft">{t("none")}</p>;
  return (
    <PlainTable headings={columns.map((column) => t(`column.${column}`))}>
      {rows.map((row) => {
        const { name, node, at, purpose, room, state, mountPoint } = row;
        return (
          <tr key={`${node} ${name}`} className="whitespace-nowrap *:pr-4">
            <td title={name}>{instant(at)}</td>
            <td>{node}</td>
            <td>{t(`purpose.${purpose}`)}</td>
            <td>
              {room && room.usedPercent !== null
                ? t("used", { percent: room.usedPercent, size: sizeText(room.bytes, locale) })
                : "–"}
            </td>
            <td className={state === "full" ? "text-bad" : "whitespace-normal break-all"}>
              {state === "usable" && mountPoint
                ? t("mountedAt", { mountPoint })
                : t(`state.${state === "usable" && isPinned(row.store, name) ? "pinned" : state}`)}
            </td>
            <td className="flex justify-end gap-2 py-0.5">
              {actionsOf(row.store, row).map((action) => (
                <DialogButton
                  key={action}
                  kind={helpTopics[action] ?? "snapshot"}
                  element={dialog(action, row)}
                >
                  {t(`${action}.action`)}
                </DialogButton>
              ))}
            </td>
          </tr>
        );
      })}
    </PlainTable>
  );
}
