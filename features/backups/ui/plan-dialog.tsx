"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { RefusedFields } from "@/components/forms/refused-fields";
import { ProblemView } from "@/components/operation/problem-view";
import { PasswordAgainField } from "@/components/session/password-again-field";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Checkbox, Field, Input } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import type { BackupPlan } from "@/features/backups/protocol";
import type { BackupPlace } from "@/features/backups/protocol-places";
import { useBackupChange } from "@/features/backups/ui/backup-queries";
import { PlaceFields } from "@/features/backups/ui/place-fields";

type Draft = Pick<BackupPlan, "enabled" | "time" | "keep" | "place">;
const usual: Draft = { enabled: true, time: "03:00", keep: 7, place: { kind: "directory", path: "" } };

/** When and where backups are made. */
export function PlanDialog({ plan, close }: { plan: BackupPlan | null; close: () => void }) {
  const t = useTranslations("backups.form");
  const [draft, setDraft] = useState<Draft>(() => {
    const { enabled, time, keep, place } = plan ?? usual;
    return { enabled, time, keep, place };
  });
  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const hasPassphrase = plan?.secrets.includes("passphrase") ?? false;
  // Also for a plan that is not encrypted yet. A store always needs it.
  const [wantsEncryption, setEncrypted] = useState(true);
  const isEncrypted = wantsEncryption || draft.place.kind === "s3";
  const [passphrase, setPassphrase] = useState("");
  const [twice, setTwice] = useState("");
  const [secretKey, setSecretKey] = useState("");
  const save = useBackupChange(async () => {
    const secrets = {
      ...(isEncrypted && passphrase === "" ? {} : { passphrase: isEncrypted ? passphrase : "" }),
      ...(secretKey === "" ? {} : { secretKey }),
    };
    await callApi("changeBackupPlan", { body: { ...draft, secrets } });
    close();
  });
  const setPlace = (place: BackupPlace) => {
    if (place.kind === draft.place.kind) return set({ place });
    setSecretKey("");
    if (save.problem && !save.again.asked) save.reset();
    set({ place: place.kind === plan?.place.kind ? plan.place : place });
  };
  const isComplete =
    !Number.isNaN(draft.keep) &&
    (!isEncrypted || (twice === passphrase && (hasPassphrase || passphrase !== "")));
  return (
    <Dialog
      open
      onClose={close}
      title={t("title")}
      footer={
        <>
          <Button look="primary" type="submit" form="backup-plan" disabled={!save.ready || !isComplete}>
            {t("save")}
          </Button>
          <Button onClick={close}>{t("cancel")}</Button>
        </>
      }
    >
      <form
        id="backup-plan"
        noValidate
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          if (isComplete) void save.send(undefined);
        }}
      >
        <RefusedFields value={save.problem?.detail.fields ?? {}}>
          <Checkbox
            label={t("enabled")}
            checked={draft.enabled}
            onChange={({ target }) => set({ enabled: target.checked })}
          />
          <Field label={t("time")} hint={t("timeHint")}>
            <Input type="time" value={draft.time} onChange={({ target }) => set({ time: target.value })} />
          </Field>
          <NumberField
            label={t("keep")}
            hint={t("keepHint")}
            error={t("keepError")}
            value={draft.keep}
            min={1}
            max={365}
            onChange={(keep) => set({ keep })}
          />
          <PlaceFields
            place={draft.place}
            secretKey={secretKey}
            isKept={isSameStore(draft.place, plan)}
            onPlace={setPlace}
            onSecretKey={setSecretKey}
          />
          <Checkbox
            label={t("encrypt")}
            checked={isEncrypted}
            disabled={draft.place.kind === "s3"}
            onChange={({ target }) => setEncrypted(target.checked)}
          />
          {isEncrypted ? (
            <Field label={t("passphrase")} hint={t("passphraseHint")} required={!hasPassphrase}>
              <Input
                type="password"
                autoComplete="new-password"
                maxLength={1000}
                value={passphrase}
                placeholder={hasPassphrase ? t("unchanged") : undefined}
                onChange={({ target }) => setPassphrase(target.value)}
              />
            </Field>
          ) : null}
          {isEncrypted && (!hasPassphrase || passphrase + twice !== "") ? (
            <Field
              label={t("twice")}
              error={twice !== "" && twice !== passphrase ? t("notTheSame") : undefined}
              required
            >
              <Input
                type="password"
                autoComplete="new-password"
                maxLength={1000}
                value={twice}
                onChange={({ target }) => setTwice(target.value)}
              />
            </Field>
          ) : null}
        </RefusedFields>
        {save.again.asked ? (
          <PasswordAgainField again={save.again} />
        ) : save.problem ? (
          <ProblemView problem={save.problem} />
        ) : null}
      </form>
    </Dialog>
  );
}

/** Its secret key need not be entered again. */
const isSameStore = (place: BackupPlace, plan: BackupPlan | null): boolean =>
  place.kind === "s3" &&
  plan?.place.kind === "s3" &&
  plan.place.endpoint === place.endpoint &&
  plan.secrets.includes("secretKey");
