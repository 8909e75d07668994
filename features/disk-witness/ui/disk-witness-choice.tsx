"use client";
import { useTranslations } from "use-intl";
import { useCluster, useConsole } from "@/components/console/use-console";
import { useRefused } from "@/components/forms/refused-fields";
import { QuorumChoice } from "@/components/quorum/quorum-choice";
import type { WitnessChoiceProps } from "@/components/quorum/witness-kind";
import { type DiskWitness, WATCHDOG_SECONDS } from "@/features/disk-witness/protocol";
import { diskOffer } from "@/features/disk-witness/ui/disk-offer";
import { DiskWitnessFields } from "@/features/disk-witness/ui/disk-witness-fields";
import { Cures } from "@/features/ui-forms";

/** A disk as witness, or why there can be none. */
export function DiskWitnessChoice({ clusterId, standing, value, onChange }: WitnessChoiceProps<DiskWitness>) {
  const t = useTranslations("diskWitness");
  const refused = useRefused();
  const cluster = useCluster(clusterId);
  const state = useConsole((all) => all);
  if (!cluster || !state) return null;
  const offer = diskOffer(cluster, state);
  const ofField = refused("diskWitness.disk") ?? refused("diskWitness.watchdogSeconds");
  const general = ofField ? undefined : refused("diskWitness");
  const free = offer.disks.find(({ use }) => use === null);
  // The configured witness can always be kept.
  const not = standing ? null : offer.refused;
  return (
    <>
      <QuorumChoice
        title={t("title")}
        badge={null}
        text={not ? t(`refused.${not.why}`, { names: not.names.join(", ") }) : t("text")}
        checked={value !== null}
        disabled={not !== null}
        onChoose={() =>
          onChange(standing ?? (free ? { disk: free.id, watchdogSeconds: WATCHDOG_SECONDS } : null))
        }
      />
      {not?.why === "noWatchdog" ? (
        <div className="ml-6">
          <Cures
            findings={not.names.map((node) => ({ code: "disk-witness.no-watchdog", params: { node } }))}
            clusterId={clusterId}
          />
        </div>
      ) : null}
      {value ? (
        <DiskWitnessFields value={value} standing={standing} offer={offer} onChange={onChange} />
      ) : null}
      {general ? (
        <p role="alert" className="ml-6 text-bad text-xs">
          {general}
        </p>
      ) : null}
    </>
  );
}
