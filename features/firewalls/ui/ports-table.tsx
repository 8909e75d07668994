"use client";
import { Check, CircleHelp, X } from "lucide-react";
import type { ReactNode } from "react";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge } from "@/components/ui/badge";
import { CopyText } from "@/components/ui/copy-text";
import { PlainTable } from "@/components/ui/plain-table";
import type { PortCell, PortRow, PortTable } from "@/features/firewalls/protocol";

const looks = {
  open: { Icon: Check, tone: "good" },
  limited: { Icon: Check, tone: "good" },
  closed: { Icon: X, tone: "bad" },
  unknown: { Icon: CircleHelp, tone: "unknown" },
} as const;

interface Props {
  table: PortTable;
  /** Replaces the text of a known port. */
  portOf?: (row: PortRow) => ReactNode;
}

/** Ports with their state on each server, and the commands for firewalls that the agent cannot change. */
export function PortsTable({ table: { servers, rows }, portOf = ({ ports }) => ports }: Props) {
  const t = useTranslations("firewall");
  const text = usePhrase();
  const names = servers.map(
    ({ name, firewall }) =>
      `${name} · ${firewall === "none" || firewall === "unknown" ? t(`kind.${firewall}`) : firewall}`,
  );
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls sideways, also by keyboard */}
      <section tabIndex={0} aria-label={t("needed")} className="shrink-0 overflow-x-auto">
        <PlainTable headings={[t("column.port"), t("column.purpose"), t("column.from"), ...names]}>
          {rows.map((row) => (
            <tr key={row.id} className="border-line border-t align-top *:py-1.5 *:pr-4">
              <td className="whitespace-nowrap font-medium">{row.ports ? portOf(row) : t("portUnknown")}</td>
              <td className="min-w-32">{text(row.purpose)}</td>
              <td>{row.from.join(", ") || t("clients")}</td>
              {servers.map(({ serverId, name }) => {
                const cell = row.cells.find((each) => each.serverId === serverId);
                return (
                  <td key={serverId} data-server={name} data-port={cell?.state}>
                    {cell ? <State {...cell} /> : "–"}
                  </td>
                );
              })}
            </tr>
          ))}
        </PlainTable>
      </section>
      {rows.some(({ cells }) => cells.some(({ state }) => state === "unknown")) ? (
        <p className="text-ink-soft text-xs">{t("unknownHint")}</p>
      ) : null}
      {rows.some(({ cells }) => cells.some(({ isUnsaved }) => isUnsaved)) ? (
        <p className="select-text text-warn text-xs">{t("unsavedHint")}</p>
      ) : null}
      {servers
        .filter(({ commands }) => commands.length > 0)
        .map(({ serverId, name, firewall, commands }) => (
          <div key={serverId} className="flex flex-col gap-1 whitespace-pre-wrap">
            <p>{t("manual", { name, kind: firewall })}</p>
            <CopyText text={commands.join("\n")} />
          </div>
        ))}
    </>
  );
}

function State({ state, sources, isOurs, isUnsaved }: PortCell) {
  const t = useTranslations("firewall");
  const { Icon, tone } = looks[state];
  return (
    <>
      <Badge tone={tone}>
        <Icon size={12} strokeWidth={2.5} aria-hidden />
        {t(`state.${state === "limited" ? "open" : state}`)}
      </Badge>
      {state === "limited" ? <p className="text-xs">{t("only", { sources: sources.join(", ") })}</p> : null}
      {isUnsaved ? <p className="text-warn text-xs">{t("unsaved")}</p> : null}
      {isOurs ? <p className="text-ink-soft text-xs">{t("ours")}</p> : null}
    </>
  );
}
