"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster, useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useVerdict } from "@/components/dialogs/use-verdict";
import { JoinLine } from "@/components/servers/join-line";
import { Button } from "@/components/ui/button";
import { FactList } from "@/components/ui/fact-list";
import { Field, Select } from "@/components/ui/field";
import { watchdogTimeouts } from "@/features/watchdog-fencing/timeouts";
import { witnessServers } from "@/protocol/witness-servers";

export function WatchdogOn({ clusterId }: { clusterId: string }) {
  const t = useTranslations("watchdog.on");
  const cluster = useCluster(clusterId);
  const servers = useConsole((state) => state.servers) ?? {};
  const [witnessServerId, setWitness] = useState("");
  const [isJoining, setJoining] = useState(false);
  const [isAccepted, setAccepted] = useState(false);
  const draft = {
    type: "watchdog-fencing.enable",
    clusterId,
    ...(witnessServerId && { witnessServerId }),
  } as const;
  const mustJoin = useVerdict(isAccepted ? null : draft)?.code === "watchdog.console-not-joined";
  if (!cluster) return null;
  const nodes = Object.values(cluster.nodes);
  const { tokenMs, consensusMs } = cluster.timing;
  const watchdogOf = (serverId: string) => {
    const watchdogs = servers[serverId]?.report?.watchdogs;
    if (!watchdogs) return t("unknown");
    const [best] = watchdogs;
    if (!best) return t("noWatchdog");
    return best.software ? t("softdog") : best.identity || best.device;
  };
  return (
    <OperationForm
      title={t("title", { cluster: cluster.name })}
      action={t(cluster.watchdogFencing ? "repair" : "action")}
      draft={draft}
      judged={draft}
      onAccepted={() => setAccepted(true)}
    >
      <p>
        {t("how")} {Object.keys(cluster.fencing.devices).length > 0 ? t("lastLevel") : null}
      </p>
      {nodes.length === 2 && !cluster.witness ? (
        <>
          <p>{t("twoMachines")}</p>
          <Field label={t("witness")} hint={t("witnessHint")}>
            <Select value={witnessServerId} onChange={({ target }) => setWitness(target.value)}>
              <option value="">{t("consoleMachine")}</option>
              {witnessServers({ servers }, cluster).map(({ serverId, hostname }) => (
                <option key={serverId} value={serverId}>
                  {hostname}
                </option>
              ))}
            </Select>
          </Field>
          {mustJoin ? (
            <div>
              {isJoining ? <JoinLine /> : <Button onClick={() => setJoining(true)}>{t("join")}</Button>}
            </div>
          ) : null}
        </>
      ) : null}
      <FactList
        facts={[
          ...nodes.map(
            ({ name, serverId }) => [t("watchdogOf", { node: name }), watchdogOf(serverId)] as const,
          ),
          [
            t("takeover"),
            tokenMs === null || consensusMs === null
              ? t("unknown")
              : t("takeoverAfter", { seconds: watchdogTimeouts({ tokenMs, consensusMs }).fencedSeconds }),
          ],
        ]}
      />
      <ul className="list-disc rounded border border-warn bg-warn-soft py-2 pr-3 pl-7">
        <li>{t("limitQuorum")}</li>
        <li>{t("limitPause")}</li>
      </ul>
      <p className="text-ink-soft">{t("does")}</p>
    </OperationForm>
  );
}
