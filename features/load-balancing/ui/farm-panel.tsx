"use client";
import type { ReactNode } from "react";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { PlainTable } from "@/components/ui/plain-table";
import { DialogButton } from "@/components/verbs/dialog-button";
import { pageList } from "@/features/load-balancing/model/pages";
import type { Farm, LiveFarm, Traffic } from "@/features/load-balancing/protocol";
import {
  AddServer,
  DeleteFarm,
  DrainServer,
  FarmProperties,
  type FarmProps,
  RemoveServer,
} from "@/features/load-balancing/ui/farm-dialogs";

const tones = {
  serving: "good",
  degraded: "warn",
  converging: "warn",
  draining: "warn",
  down: "bad",
  out: "bad",
  drained: "unknown",
  offline: "unknown",
  unknown: "unknown",
} as const;

export const figures = ["share", "rate", "open"] as const;
export const figureText = (figure: keyof Traffic, value: number | null = null): string => {
  if (value === null) return "–";
  return figure === "share" ? `${Math.round(value * 100)} %` : `${Math.round(value)}`;
};

/** `live`: a recent reading from the servers. Without it, the cluster's state is shown, which has no figures. */
export function FarmPanel({
  live,
  children,
  ...props
}: FarmProps & { live?: LiveFarm; children: ReactNode }) {
  const t = useTranslations("farms");
  const { name, address, mechanism, settings } = props.farm;
  const { state, servers, pages } = live ?? props.farm;
  const { path, samePage } = settings.check;
  return (
    <Panel
      title={`${name} · ${address} · ${t(`mechanism.${mechanism}`)}`}
      badge={<Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>}
    >
      <ul className="text-ink-soft">
        {settings.rules.map(({ protocol, from, to, serverPort, mode, affinity }) => (
          <li key={`${protocol} ${from}`}>
            {t("rule.summary", {
              protocol: t(`rule.protocols.${protocol}`),
              ports: (from === to ? `${from}` : `${from}–${to}`) + (serverPort ? ` → ${serverPort}` : ""),
              mode: t(`rule.modes.${mode}`),
              affinity: t(`rule.affinities.${affinity}`),
            })}
          </li>
        ))}
      </ul>
      <div className="overflow-x-auto">
        <PlainTable headings={(["server", "state", ...figures] as const).map((key) => t(`column.${key}`))}>
          {servers.map((server) => (
            <ServerRow key={server.node} {...props} server={server} traffic={live?.traffic[server.node]} />
          ))}
        </PlainTable>
      </div>
      {pages.flat().length < 2 ? null : (
        <p className={samePage && pages.length > 1 ? "text-warn" : "text-ink-soft"}>
          {t(pages.length > 1 ? "page.differs" : "page.same", { path, servers: pageList(pages) })}
        </p>
      )}
      <div className="flex flex-wrap gap-2">
        <DialogButton kind="farm" element={<AddServer {...props} />}>
          {t("add.button")}
        </DialogButton>
        <DialogButton kind="farm" element={<FarmProperties {...props} />}>
          {t("properties.button")}
        </DialogButton>
        <DialogButton kind="farm" element={<DeleteFarm {...props} />}>
          {t("delete.action")}
        </DialogButton>
      </div>
      {children}
    </Panel>
  );
}

function ServerRow({
  server,
  traffic,
  ...props
}: FarmProps & { server: Farm["servers"][number]; traffic?: Traffic }) {
  const t = useTranslations("farms");
  const text = usePhrase();
  const { node, state, reason, isDrained } = server;
  const verb = isDrained ? "resume" : "drain";
  return (
    <tr className="border-line border-t *:py-1 *:pr-4">
      <th scope="row" className="font-normal">
        {node} {node === props.farm.holder ? <span className="text-ink-soft">{t("page.holder")}</span> : null}
      </th>
      <td className="w-2/5">
        <Badge tone={tones[state]}>
          {state === "draining" && traffic?.open
            ? t("page.left", { count: traffic.open })
            : t(`state.${state}`)}
        </Badge>{" "}
        {reason ? text(reason) : null}
      </td>
      {figures.map((figure) => (
        <td key={figure} className="whitespace-nowrap tabular-nums">
          {figureText(figure, traffic?.[figure])}
        </td>
      ))}
      <td className="space-x-2 whitespace-nowrap text-right">
        <DialogButton kind="farm" element={<DrainServer {...props} node={node} verb={verb} />}>
          {t(`${verb}.action`)}
        </DialogButton>
        <DialogButton kind="farm" element={<RemoveServer {...props} node={node} />}>
          {t("remove.action")}
        </DialogButton>
      </td>
    </tr>
  );
}
