"use client";
import { useId, useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { useCluster } from "@/components/console/use-console";
import { WhatWillHappen } from "@/components/dialogs/what-will-happen";
import { localText } from "@/components/forms/local-text";
import { moveTargets } from "@/components/groups/move-targets";
import { useInstant } from "@/components/i18n/use-instant";
import { ProblemView } from "@/components/operation/problem-view";
import { useConfirmedChange } from "@/components/session/use-confirmed-change";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { Field, Input, Select } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import { LATE_MINUTES, type MoveRequest } from "@/features/planning/protocol-moves";

/** The next 02:00 by the browser's clock. */
function tonight(): number {
  const at = new Date();
  return at.setHours(at.getHours() < 2 ? 2 : 26, 0, 0, 0);
}

export function ScheduleMove({ clusterId, group: chosen }: { clusterId: string; group: string | null }) {
  const t = useTranslations("scheduledMoves");
  const instant = useInstant();
  const form = useId();
  const cluster = useCluster(clusterId);
  const groups = Object.values(cluster?.groups ?? {}).filter(
    ({ name, kind, resources }) =>
      name === chosen || (kind !== "clone" && kind !== "bundle" && resources.length > 0),
  );
  const targetOf = (name: string) => (cluster && moveTargets(cluster, name)[0]?.node.name) ?? "";
  const [group, setGroup] = useState(chosen ?? groups[0]?.name ?? "");
  const [node, setNode] = useState(() => targetOf(group));
  const [time, setTime] = useState(() => localText(tonight()));
  const add = useConfirmedChange(["scheduled-moves", clusterId], (body: MoveRequest) =>
    callApi("scheduleMove", { params: { id: clusterId }, body }),
  );
  const at = new Date(time).getTime();
  const isPast = !(at > Date.now());
  const isReady = group !== "" && !isPast && add.ready;
  const type = cluster?.groups[group]?.kind === "promotable" ? "group.move-promoted" : "group.move";
  const footer = (
    <>
      {add.isSuccess ? null : (
        <Button look="primary" type="submit" form={form} disabled={!isReady}>
          {t("schedule")}
        </Button>
      )}
      <Button onClick={closeDialog}>{t(add.isSuccess ? "close" : "cancel")}</Button>
    </>
  );
  return (
    <Dialog open onClose={closeDialog} title={t("title")} footer={footer}>
      {add.isSuccess ? (
        <p role="status">{t("scheduled", { group, node, time: instant(at) })}</p>
      ) : (
        <form
          id={form}
          className="flex flex-col gap-3"
          onSubmit={(event) => {
            event.preventDefault();
            if (isReady) void add.send({ group, node, at });
          }}
        >
          <p>{t("intro", { minutes: LATE_MINUTES })}</p>
          <Field label={t("group")} error={groups.length === 0 ? t("noGroups") : undefined}>
            <Select
              value={group}
              onChange={({ target }) => {
                setGroup(target.value);
                setNode(targetOf(target.value));
              }}
            >
              {groups.map(({ name }) => (
                <option key={name}>{name}</option>
              ))}
            </Select>
          </Field>
          <Field label={t("node")}>
            <Select value={node} onChange={({ target }) => setNode(target.value)}>
              {Object.keys(cluster?.nodes ?? {}).map((name) => (
                <option key={name}>{name}</option>
              ))}
            </Select>
          </Field>
          <Field
            label={t("time")}
            hint={t("zone", { zone: Intl.DateTimeFormat().resolvedOptions().timeZone })}
            error={isPast ? t("past") : undefined}
          >
            <Input type="datetime-local" value={time} onChange={({ target }) => setTime(target.value)} />
          </Field>
          {group ? <WhatWillHappen clusterId={clusterId} change={{ type, group, node }} /> : null}
          <p className="text-ink-soft text-xs">{t("asOfNow")}</p>
          {add.problem ? <ProblemView problem={add.problem} /> : null}
        </form>
      )}
    </Dialog>
  );
}
