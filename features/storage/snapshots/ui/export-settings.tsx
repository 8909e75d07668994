"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { TextField } from "@/components/forms/text-field";
import { Field, Select } from "@/components/ui/field";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import { KEEP_MAX, type SnapshotDisk } from "@/features/storage/snapshots/protocol";

const places = ["server", "directory", "none"] as const;
const intervals = [0, 60, 360, 1440, 10_080];
const counts = { min: 1, max: KEEP_MAX };
const ports = { min: 1, max: 65_535 };

export function ExportSettings({
  clusterId,
  disk: { resource, export: stored },
}: {
  clusterId: string;
  disk: SnapshotDisk;
}) {
  const t = useTranslations("snapshots");
  const [place, setPlace] = useState<(typeof places)[number]>(
    stored && !stored.server ? "directory" : "server",
  );
  const [server, setServer] = useState(stored?.server ?? { host: "", port: 22, user: "root" });
  const [directory, setDirectory] = useState(stored?.directory ?? "/srv/backup");
  const [keep, setKeep] = useState(stored?.keep ?? 7);
  const [everyMinutes, setEveryMinutes] = useState(stored ? stored.everyMinutes : 1440);
  const settings =
    place === "none"
      ? null
      : {
          server: place === "server" ? server : null,
          directory: directory.trim().replace(/\/+$/, ""),
          keep,
          everyMinutes,
        };
  return (
    <ReasonForm
      title={t("export.title", { disk: resource })}
      action={t("settings.action")}
      draft={(reason) =>
        holdsNoNumber(settings)
          ? null
          : { type: "snapshot.configure-export", clusterId, resource, settings, reason }
      }
    >
      <Field label={t("export.place")} hint={t(`export.placeHint.${place}`)}>
        <Select value={place} onChange={(event) => setPlace(event.target.value as typeof place)}>
          {places.map((each) => (
            <option key={each} value={each}>
              {t(`export.places.${each}`)}
            </option>
          ))}
        </Select>
      </Field>
      {place === "server" ? (
        <div className="grid grid-cols-3 items-start gap-3 max-md:grid-cols-1">
          {(["host", "user"] as const).map((name) => (
            <TextField
              key={name}
              label={t(`export.${name}`)}
              field={`settings.server.${name}`}
              value={server[name]}
              required
              onChange={(text) => setServer({ ...server, [name]: text.trim() })}
            />
          ))}
          <NumberField
            label={t("export.port")}
            {...ports}
            error={t("range", ports)}
            value={server.port}
            onChange={(port) => setServer({ ...server, port })}
          />
        </div>
      ) : null}
      {settings ? (
        <div className="grid grid-cols-3 items-start gap-3 max-md:grid-cols-1">
          <TextField
            label={t("export.directory")}
            field="settings.directory"
            value={directory}
            required
            onChange={setDirectory}
          />
          <Field label={t("export.schedule")}>
            <Select
              value={everyMinutes ?? 0}
              onChange={(event) => setEveryMinutes(Number(event.target.value) || null)}
            >
              {[...new Set([...intervals, everyMinutes ?? 0])].map((minutes) => (
                <option key={minutes} value={minutes}>
                  {t("export.every", { hours: minutes / 60 })}
                </option>
              ))}
            </Select>
          </Field>
          <NumberField
            label={t("export.keep")}
            {...counts}
            error={t("range", counts)}
            value={keep}
            onChange={setKeep}
          />
        </div>
      ) : null}
    </ReasonForm>
  );
}
