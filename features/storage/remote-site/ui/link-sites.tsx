"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { mountedDisks } from "@/components/console/mounted-disks";
import { useConsole } from "@/components/console/use-console";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { TypedName } from "@/components/dialogs/typed-name";
import { Field, Select } from "@/components/ui/field";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import { EVERY_MINUTES } from "@/features/storage/snapshots/protocol";

const ports = { min: 1, max: 65_535 };

export function LinkSites({ clusterId }: { clusterId: string }) {
  const t = useTranslations("remoteSite.link");
  const disks = Object.values(useConsole((state) => state.clusters) ?? {}).flatMap((cluster) =>
    mountedDisks(cluster)
      .filter(({ name }) => !cluster.remoteLinks.some(({ resource }) => resource === name))
      .map(({ name, group, parameters }) => ({
        clusterId: cluster.id,
        resource: name,
        site: cluster.name,
        label: `${cluster.name}: ${group} (${parameters.directory})`,
      })),
  );
  const offers = {
    active: disks.filter((disk) => disk.clusterId === clusterId),
    standby: disks.filter((disk) => disk.clusterId !== clusterId),
  };
  const [chosen, choose] = useState({ active: offers.active[0]?.label ?? "", standby: "" });
  const [numbers, setNumbers] = useState({ everyMinutes: 15, port: 22 });
  const [confirmName, setConfirmName] = useState("");
  const [active, standby] = [chosen.active, chosen.standby].map((label) =>
    disks.find((disk) => disk.label === label),
  );
  return (
    <ReasonForm
      title={t("title")}
      action={t("action")}
      draft={(reason) =>
        active && standby?.site === confirmName && !holdsNoNumber(numbers)
          ? {
              type: "remote-site.link",
              clusterId,
              resource: active.resource,
              standby: { clusterId: standby.clusterId, resource: standby.resource },
              ...numbers,
              confirmName,
              reason,
            }
          : null
      }
    >
      <p>{t("text")}</p>
      <div className="grid grid-cols-2 items-start gap-3 max-md:grid-cols-1">
        {(["active", "standby"] as const).map((role) => (
          <Field
            key={role}
            label={t(role)}
            error={offers[role].length === 0 ? t(`none.${role}`) : null}
            required
          >
            <Select
              value={chosen[role]}
              onChange={(event) => choose({ ...chosen, [role]: event.target.value })}
            >
              <option value="" disabled>
                {t("choose")}
              </option>
              {offers[role].map(({ label }) => (
                <option key={label}>{label}</option>
              ))}
            </Select>
          </Field>
        ))}
        <NumberField
          label={t("every")}
          {...EVERY_MINUTES}
          error={t("range", EVERY_MINUTES)}
          value={numbers.everyMinutes}
          onChange={(everyMinutes) => setNumbers({ ...numbers, everyMinutes })}
        />
        <NumberField
          label={t("port")}
          {...ports}
          error={t("range", ports)}
          value={numbers.port}
          onChange={(port) => setNumbers({ ...numbers, port })}
        />
      </div>
      {standby ? (
        <>
          <p className="text-bad">{t("cost", { disk: standby.label })}</p>
          <TypedName name={standby.site} value={confirmName} onChange={setConfirmName} />
        </>
      ) : null}
    </ReasonForm>
  );
}
