"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useApplicationFacts } from "@/components/applications/use-application-facts";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TypedName } from "@/components/dialogs/typed-name";
import { TextField } from "@/components/forms/text-field";
import { FactList } from "@/components/ui/fact-list";
import { Checkbox } from "@/components/ui/field";
import { type DataSet, isUpToDate, needsNewestCopy, newestCopyOf } from "@/protocol/application";

interface Props {
  clusterId: string;
  name: string;
  /** The group or resource that was chosen for deletion. */
  part: string;
}

/** Deletes an application with all its parts, and asks what becomes of its data. */
export function DeleteApplication({ clusterId, name, part }: Props) {
  const t = useTranslations("applicationData.delete");
  const factsOf = useApplicationFacts();
  const cluster = useCluster(clusterId);
  const application = cluster?.applications[name];
  // The request names the groups that were there when the dialog opened.
  const [groups] = useState(application?.groups ?? []);
  const [data, setData] = useState<"keep" | "erase">("keep");
  const [acceptUnknownCopies, accept] = useState(false);
  const [reason, setReason] = useState("");
  const [typed, type] = useState("");
  const dataSets = application?.dataSets ?? [];
  const isUnknown = dataSets.some(needsNewestCopy);
  const canErase = dataSets.every((dataSet) => dataSet.canErase);
  const request = { type: "application.delete", clusterId, application: name, groups, data } as const;
  const erasing =
    typed === name && reason.trim() ? { ...request, confirmName: typed, reason: reason.trim() } : null;
  const keeping = isUnknown && !acceptUnknownCopies ? null : { ...request, acceptUnknownCopies };
  const resources = groups.flatMap((group) => cluster?.groups[group]?.resources ?? []);
  return (
    <OperationForm
      title={t("title", { name })}
      action={t(data === "erase" ? "erase" : "action")}
      danger
      draft={data === "erase" ? erasing : keeping}
      judged={{ ...request, acceptUnknownCopies: true, confirmName: name }}
    >
      {part === name ? null : <p role="note">{t("part", { part, name })}</p>}
      <p>{t("text", { name })}</p>
      {application ? (
        <FactList
          facts={[
            ...factsOf(application),
            [t("resources"), resources.join(", ") || "–"],
            application.rules.length > 0 ? [t("rules"), application.rules.join(", ")] : null,
          ]}
        />
      ) : null}
      {dataSets.length > 0 ? (
        <fieldset className="flex flex-col gap-1">
          <legend className="mb-1 font-medium">{t("question")}</legend>
          {(["keep", "erase"] as const).map((choice) => (
            <label key={choice} className="flex items-center gap-2">
              <input
                type="radio"
                name="data"
                checked={data === choice}
                disabled={choice === "erase" && !canErase}
                onChange={() => setData(choice)}
              />
              {t(`data.${choice === "erase" && !canErase ? "notErasable" : choice}`)}
            </label>
          ))}
        </fieldset>
      ) : null}
      {data === "keep"
        ? dataSets.map((dataSet) => (
            <KeptCopy key={`${dataSet.kind} ${dataSet.resource}`} dataSet={dataSet} />
          ))
        : null}
      {data === "keep" && isUnknown ? (
        <Checkbox
          label={t("acceptUnknown")}
          checked={acceptUnknownCopies}
          onChange={({ target }) => accept(target.checked)}
        />
      ) : null}
      {data === "erase" ? (
        <>
          <p className="text-bad">{t("final")}</p>
          <TextField
            label={t("reason")}
            field="reason"
            value={reason}
            maxLength={500}
            required
            onChange={setReason}
          />
          <TypedName name={name} value={typed} onChange={type} />
        </>
      ) : null}
    </OperationForm>
  );
}

/** Names the copy to use afterwards. */
function KeptCopy({ dataSet }: { dataSet: DataSet }) {
  const t = useTranslations("applicationData.delete");
  const newest = newestCopyOf(dataSet);
  if (!newest || dataSet.isShared) return null;
  const older = dataSet.copies.filter((copy) => !isUpToDate(copy) && copy.standing !== "absent");
  return (
    <p>
      {t("newest", { resource: dataSet.resource, place: newest.place })}{" "}
      {older.length > 0 ? (
        <span className="text-bad">{t("older", { places: older.map(({ place }) => place).join(", ") })}</span>
      ) : null}
    </p>
  );
}
