"use client";
import { Scale } from "lucide-react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { addressOf } from "@/components/place/place";
import { StateBadge } from "@/components/state/state-badge";
import { Link } from "@/components/ui/link";
import { type ClusterState, serverName } from "@/protocol/console-state";

/** The server that votes in a cluster without being one of its nodes. */
export function WitnessLine({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("dashboard");
  const servers = useConsole((state) => state.servers);
  const { witness } = cluster;
  if (!witness) return null;
  const server = witness.decided ? servers?.[witness.decided.serverId] : undefined;
  return (
    <p data-witness={server?.hostname ?? ""} className="mt-2 flex flex-wrap items-center gap-2 text-ink-soft">
      <Scale size={14} aria-hidden />
      {server ? (
        <Link href={addressOf({ kind: "server", id: server.id })} className="hover:underline">
          {t("witnessOf", { server: serverName(server), cluster: cluster.name })}
        </Link>
      ) : (
        t("witnessElsewhere", { cluster: cluster.name })
      )}
      <StateBadge kind="witness" state={witness.state} />
    </p>
  );
}
