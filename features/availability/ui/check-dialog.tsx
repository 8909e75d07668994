"use client";
import { useId, useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Checkbox, Field, Input, Select } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { closeDialog } from "@/components/verbs/dialog-request";
import { blocksIdleClients } from "@/features/availability/model/default-check";
import { type ServiceCheck, serviceCheckSchema } from "@/features/availability/protocol";

interface Props {
  clusterId: string;
  group: string;
  check: ServiceCheck | null;
}

/** How a group's service is asked. */
export function CheckDialog({ clusterId, group, check }: Props) {
  const t = useTranslations("availability.check");
  const cancel = useTranslations("dialogs")("cancel");
  const form = useId();
  const addresses = useCluster(clusterId)?.groups[group]?.addresses ?? [];
  const [draft, setDraft] = useState<ServiceCheck>(
    check ?? { enabled: true, address: addresses[0] ?? "", port: Number.NaN, path: null, everySeconds: 1 },
  );
  const set = (change: Partial<ServiceCheck>) => setDraft({ ...draft, ...change });
  const save = useConfirmedChange(["availability", clusterId], (body: ServiceCheck) =>
    callApi("setServiceCheck", { params: { id: clusterId, name: group }, body }).then(closeDialog),
  );
  const isReady = serviceCheckSchema.safeParse(draft).success && save.ready;
  const isPathValid = serviceCheckSchema.shape.path.safeParse(draft.path).success;
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title", { group })}
      footer={
        <>
          <Button look="primary" type="submit" form={form} disabled={!isReady}>
            {t("save")}
          </Button>
          <Button onClick={closeDialog}>{cancel}</Button>
        </>
      }
    >
      <form
        id={form}
        className="flex flex-col gap-3"
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) void save.send(draft);
        }}
      >
        <p>{t("intro")}</p>
        <Checkbox
          label={t("enabled")}
          checked={draft.enabled}
          onChange={(event) => set({ enabled: event.target.checked })}
        />
        <div className="grid grid-cols-2 items-start gap-3">
          <Field label={t("address")}>
            <Select value={draft.address} onChange={(event) => set({ address: event.target.value })}>
              {addresses.map((address) => (
                <option key={address}>{address}</option>
              ))}
            </Select>
          </Field>
          <NumberField
            label={t("port")}
            value={draft.port}
            min={1}
            max={65_535}
            error="1–65535"
            onChange={(port) => set({ port })}
          />
          <Field label={t("kind")}>
            <Select
              value={draft.path === null ? "tcp" : "http"}
              onChange={(event) => set({ path: event.target.value === "tcp" ? null : "/" })}
            >
              <option value="tcp">{t("tcp")}</option>
              <option value="http">{t("http")}</option>
            </Select>
          </Field>
          <NumberField
            label={t("every")}
            value={draft.everySeconds}
            min={1}
            max={60}
            error="1–60"
            onChange={(everySeconds) => set({ everySeconds })}
          />
        </div>
        {draft.path === null ? null : (
          <Field label={t("path")} hint={t("pathHint")} error={isPathValid ? undefined : t("pathError")}>
            <Input value={draft.path} onChange={(event) => set({ path: event.target.value })} />
          </Field>
        )}
        {blocksIdleClients(draft.port) ? <p className="text-warn">{t("blocks")}</p> : null}
        {save.problem ? <ProblemView problem={save.problem} /> : null}
      </form>
    </Dialog>
  );
}
