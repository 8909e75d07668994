"use client";
import { useLocale, useTranslations } from "use-intl";
import { useInstant } from "@/components/i18n/use-instant";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { PlainTable } from "@/components/ui/plain-table";
import { sizeText } from "@/components/ui/size-text";
import { VerbButton } from "@/components/verbs/verb-button";
import { engineNames, type ReplicatedDatabase } from "@/features/database-replication/protocol";
import type { ClusterState } from "@/protocol/console-state";

const tones = {
  protected: "good",
  alone: "warn",
  "no-primary": "bad",
  offline: "unknown",
  unknown: "unknown",
} as const;
const verbs = ["database-mode", "copy-database", "release-database-log", "delete-database"] as const;
type Copy = ReplicatedDatabase["copies"][number];

/** On the Storage page: each replicated database with its nodes and commands. */
export function DatabasePanels({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("databases");
  return cluster.databases.map(({ name, engine, mode, state, lossSeconds, copies, groups }) => (
    <Panel
      key={name}
      title={t("panel.title", { name, engine: engineNames[engine], mode: t(`mode.${mode}`) })}
      badge={<Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>}
    >
      <p>{lossSeconds ? t("meaning.limited", { seconds: lossSeconds }) : t(`meaning.${state}`)}</p>
      <PlainTable
        headings={(["node", "role", "lag", `${engine}Log`, `${engine}Timeline`, "at"] as const).map((key) =>
          t(`panel.${key}`),
        )}
      >
        {copies.map((copy) => (
          <CopyRow key={copy.node} {...copy} />
        ))}
      </PlainTable>
      <ul className="break-words text-ink-soft">
        {copies.map((copy) => (
          <CopyNotes key={copy.node} {...copy} />
        ))}
      </ul>
      <div className="flex flex-wrap gap-2">
        {([state === "no-primary" ? "promote-database" : "switch-database", ...verbs] as const).map((id) => (
          <VerbButton
            key={id}
            id={id}
            on={
              id === "promote-database" || id === "copy-database"
                ? { kind: "resource", clusterId: cluster.id, name }
                : { kind: "group", clusterId: cluster.id, name: groups[0] ?? name }
            }
          />
        ))}
      </div>
    </Panel>
  ));
}

function CopyRow({ node, report, canTakeOver, lagSeconds, lagBytes, logBytes }: Copy) {
  const t = useTranslations("databases");
  const locale = useLocale();
  const instant = useInstant();
  return (
    <tr className="border-line border-t *:py-1 *:pr-4">
      <td>{node}</td>
      <td>{t(`role.${canTakeOver ? "ready" : (report?.role ?? "silent")}`)}</td>
      <td>
        {lagSeconds === null || lagBytes === null
          ? "–"
          : t("panel.behind", { seconds: lagSeconds, size: sizeText(lagBytes, locale) })}
      </td>
      <td>{logBytes === null ? "–" : sizeText(logBytes, locale)}</td>
      <td>{report?.timeline ?? "–"}</td>
      <td>{report ? instant(report.at) : "–"}</td>
    </tr>
  );
}

function CopyNotes({ node, report }: Copy) {
  const t = useTranslations("databases.notes");
  const instant = useInstant();
  if (!report) return null;
  const { rejoin, keptIn, conflicts, error, engine } = report;
  return (
    <>
      {rejoin && rejoin.how !== "followed" ? (
        <li>{t(rejoin.how, { node, at: instant(rejoin.at) })}</li>
      ) : null}
      {keptIn ? <li>{t("kept", { node, folder: keptIn })}</li> : null}
      {conflicts > 0 ? <li>{t(`${engine}Conflicts`, { node, count: conflicts })}</li> : null}
      {error ? <li className="text-bad">{t("error", { node, error })}</li> : null}
    </>
  );
}
