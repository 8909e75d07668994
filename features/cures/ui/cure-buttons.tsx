"use client";
import { useState, useTransition } from "react";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { useCluster, useConsole } from "@/components/console/use-console";
import { Button } from "@/components/ui/button";
import { Spinner } from "@/components/ui/spinner";
import type { Finding } from "@/features/cures/model/cure-of";
import { findingsIn, type Offer, offersFor, undosAfter } from "@/features/cures/model/offers";
import { CureDialog } from "@/features/cures/ui/cure-dialog";
import { groupBy } from "@/protocol/group-by";
import type { Step } from "@/protocol/step";

interface Props {
  /** Those without a cure are ignored. */
  findings?: readonly Finding[];
  steps?: readonly Step[];
  clusterId: string | null;
  /** Besides the cluster's nodes. A finding that names no node is about the first. */
  serverIds?: readonly string[];
  /** Checks again. Without it, the person is asked to repeat the action. */
  onCured?: () => unknown;
}

/** One button for each cure of these findings. */
export function CureButtons({ findings = [], steps = [], clusterId, serverIds = [], onCured }: Props) {
  const t = useTranslations("cures");
  const cluster = useCluster(clusterId ?? "");
  const known = useConsole(({ servers }) => servers);
  const [open, setOpen] = useState<Offer | null>(null);
  const [undos, setUndos] = useState<Offer[]>([]);
  const [done, setDone] = useState<string[]>([]);
  const [isChecking, checkAgain] = useTransition();
  const servers = serverIds.map((serverId) => ({ serverId, name: known?.[serverId]?.hostname ?? "" }));
  // Linking two sites also checks the nodes of another cluster.
  const all = Object.entries(known ?? {}).map(([serverId, { hostname }]) => ({ serverId, name: hostname }));
  const others = [...groupBy(all, ({ name }) => name).values()].filter(({ length }) => length === 1).flat();
  const offers = offersFor(
    [...findings, ...findingsIn(steps)],
    [...Object.values(cluster?.nodes ?? {}), ...servers, ...others],
    servers[0],
  );
  const titleOf = ({ label, subject, targets }: Offer) =>
    t(`label.${label}`, { subject, nodes: targets.map(({ name }) => name).join(", ") });
  return (
    <>
      <div className="flex flex-wrap gap-2 empty:hidden">
        {isChecking ? (
          <Spinner />
        ) : (
          [...offers, ...undos].map((offer) =>
            done.includes(titleOf(offer)) ? (
              <p key={titleOf(offer)} role="status">
                {t("done", { cure: titleOf(offer) })}
              </p>
            ) : (
              <Button
                className="h-auto! min-h-7 whitespace-normal!"
                key={titleOf(offer)}
                data-cure={offer.label}
                onClick={() => setOpen(offer)}
              >
                {titleOf(offer)}…
              </Button>
            ),
          )
        )}
      </div>
      {open ? (
        <Queries>
          <CureDialog
            title={titleOf(open)}
            targets={open.targets}
            clusterId={clusterId}
            onClose={(outcome) => {
              setOpen(null);
              if (outcome === "cured") setUndos(undosAfter(undos, open));
              if (outcome !== "untouched") checkAgain(async () => void (await onCured?.()));
              if (outcome === "cured" && !onCured) setDone([...done, titleOf(open)]);
            }}
          />
        </Queries>
      ) : null}
    </>
  );
}
