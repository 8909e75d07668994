"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { Choice } from "@/components/ui/choice";
import { ServersPage } from "@/components/wizard/servers-page";
import type { PairChoice } from "@/features/service-protection/protocol";
import { witnessServers } from "@/protocol/witness-servers";

export type PairServers = Pick<PairChoice, "serverId" | "standbyServerId" | "witnessServerId">;

export function StandbyPage({
  pair,
  onChange,
}: {
  pair: PairServers;
  onChange: (pair: PairServers) => void;
}) {
  const t = useTranslations("watchdog.on");
  const servers = useConsole((state) => state.servers) ?? {};
  const { serverId, standbyServerId, witnessServerId } = pair;
  const nodes = [serverId, standbyServerId].map((id) => ({ name: id, serverId: id }));
  const witnesses = witnessServers({ servers }, { nodes, networks: [] });
  return (
    <>
      <ServersPage
        single
        except={serverId}
        chosen={[standbyServerId]}
        onChange={([id = ""]) =>
          onChange({ serverId, standbyServerId: id, ...(id !== witnessServerId && { witnessServerId }) })
        }
      />
      <p>{t("twoMachines")}</p>
      <Choice
        label={t("witness")}
        hint={t("witnessHint")}
        options={["", ...witnesses.map((each) => each.serverId)]}
        textOf={(id) => witnesses.find((each) => each.serverId === id)?.hostname ?? t("consoleMachine")}
        value={witnessServerId ?? ""}
        onChange={(id) => onChange({ ...pair, witnessServerId: id || undefined })}
      />
    </>
  );
}
