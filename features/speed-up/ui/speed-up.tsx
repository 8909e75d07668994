"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { EditForm } from "@/components/editing/edit-form";
import { PropertiesPending } from "@/components/editing/properties-pending";
import { useStored } from "@/components/editing/use-stored";
import { Checkbox } from "@/components/ui/field";
import { type Offer, offersOf, toggled } from "@/features/speed-up/model/offers";
import { type Proposals, QUIET_DAYS } from "@/features/speed-up/protocol";
import { detectionMs, runningTiming } from "@/protocol/timing";

/** Speed Up Failover: the faster settings that a cluster lacks, each with its price. */
export function SpeedUp({ clusterId }: { clusterId: string }) {
  const t = useTranslations("speedUp");
  const stored = useStored(["speed-up", clusterId], () =>
    callApi("getSpeedProposals", { params: { id: clusterId } }),
  );
  if (!stored.data) return <PropertiesPending title={t("title")} error={stored.error} />;
  return (
    <Form
      key={stored.dataUpdatedAt}
      clusterId={clusterId}
      proposals={stored.data}
      onReload={() => void stored.refetch()}
    />
  );
}

function Form({
  clusterId,
  proposals,
  onReload,
}: {
  clusterId: string;
  proposals: Proposals;
  onReload: () => void;
}) {
  const t = useTranslations("speedUp");
  const cluster = useCluster(clusterId);
  const [offers] = useState(() => offersOf(proposals));
  // A shorter timing can get a working node fenced, so it is never preselected.
  const [chosen, setChosen] = useState(offers.filter(({ timing }) => !timing));
  const { quietDays, revision } = proposals;
  const valuesOf = ({ names, timing }: Offer) => ({
    names: names.join(", "),
    seconds: timing ? detectionMs(runningTiming(timing, Object.keys(cluster?.nodes ?? {}).length)) / 1000 : 0,
    pause: (timing?.tokenMs ?? 0) / 1000,
    days: quietDays ?? 0,
  });
  const isUntimed = Object.values(cluster?.fencing.devices ?? {}).some(
    ({ delay, test }) =>
      delay && !delay.milliseconds && !(test?.current && test.answers.some(({ tookMs }) => tookMs !== null)),
  );
  return (
    <EditForm
      title={t("title")}
      clusterId={clusterId}
      revision={revision}
      edits={chosen.flatMap(({ edits }) => edits)}
      onReload={onReload}
    >
      <p>{t(offers.length > 0 ? "intro" : "nothing")}</p>
      {offers.map((offer) => (
        <div key={offer.kind}>
          <Checkbox
            label={t(`offer.${offer.kind}`, valuesOf(offer))}
            checked={chosen.includes(offer)}
            aria-describedby={`offer-${offer.kind}`}
            onChange={() => setChosen(toggled(chosen, offer))}
          />
          <p id={`offer-${offer.kind}`} className="ml-6 text-ink-soft text-xs">
            {t(`about.${offer.kind}`, valuesOf(offer))}
          </p>
        </div>
      ))}
      {isUntimed ? <p className="text-ink-soft text-xs">{t("untimed")}</p> : null}
      {quietDays !== null && quietDays < QUIET_DAYS ? (
        <p className="text-ink-soft text-xs">{t("measuring", { days: quietDays, needed: QUIET_DAYS })}</p>
      ) : null}
    </EditForm>
  );
}
