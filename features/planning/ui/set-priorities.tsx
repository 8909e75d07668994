"use client";
import { useQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { EditForm } from "@/components/editing/edit-form";
import { PropertiesPending } from "@/components/editing/properties-pending";
import { useStored } from "@/components/editing/use-stored";
import { holdsNoNumber, NumberField } from "@/components/ui/number-field";
import { AMOUNT_MAX, type Amounts, measures, PRIORITY_MAX } from "@/features/planning/protocol-priorities";
import type { AnswerOf } from "@/protocol/api";
import type { Edit } from "@/protocol/edit";

type Stored = AnswerOf<"getPriorities">;

/** The rest is left to the operating system. */
const PROPOSED_MEMORY_SHARE = 0.85;

export function SetPriorities({ clusterId }: { clusterId: string }) {
  const t = useTranslations("priorities");
  const stored = useStored(["set-priorities", clusterId], () =>
    callApi("getPriorities", { params: { id: clusterId } }),
  );
  if (!stored.data) return <PropertiesPending title={t("title")} error={stored.error} />;
  return (
    <Form
      key={stored.dataUpdatedAt}
      clusterId={clusterId}
      stored={stored.data}
      onReload={() => void stored.refetch()}
    />
  );
}

const proposed = ({ name, capacity, hardware }: Stored["nodes"][number]) => ({
  name,
  capacity: capacity ?? {
    memoryMib: Math.floor((hardware?.memoryMib ?? Number.NaN) * PROPOSED_MEMORY_SHARE),
    cpuPercent: hardware?.cpuPercent ?? Number.NaN,
  },
});

const differs = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

function Form({ clusterId, stored, onReload }: { clusterId: string; stored: Stored; onReload: () => void }) {
  const t = useTranslations("priorities");
  const [groups, setGroups] = useState(stored.groups);
  const [nodes, setNodes] = useState(stored.nodes.map(proposed));
  const measured = useQuery({
    queryKey: ["measured-use", clusterId],
    queryFn: ({ signal }) => callApi("getMutualStandby", { params: { id: clusterId }, signal }),
    refetchInterval: 5000,
  }).data?.groups;
  const edits: Edit[] = [
    ...nodes
      .filter(({ capacity }, index) => differs(capacity, stored.nodes[index]?.capacity))
      .map(({ name, capacity }): Edit => ({ type: "set-capacity", node: name, capacity })),
    ...groups
      .filter((group, index) => differs(group, stored.groups[index]))
      .map(({ name, ...values }): Edit => ({ type: "set-priority", group: name, ...values })),
  ];
  const isEdited = differs([groups, nodes], [stored.groups, stored.nodes.map(proposed)]);
  return (
    <EditForm
      title={t("title")}
      clusterId={clusterId}
      revision={stored.revision}
      edits={isEdited ? edits : []}
      invalid={holdsNoNumber(edits)}
      onReload={onReload}
    >
      <p>{t("intro")}</p>
      <h3 className="font-semibold">{t("needs")}</h3>
      {groups.map((group, index) => (
        <Row key={group.name} name={group.name}>
          <AmountFields
            value={group.needs}
            min={0}
            hint="measured"
            known={measured?.find(({ name }) => name === group.name)}
            onChange={(needs) => setGroups(groups.with(index, { ...group, needs }))}
          />
          <NumberField
            label={t("priority")}
            value={group.priority}
            min={0}
            max={PRIORITY_MAX}
            error={t("range", { min: 0, max: PRIORITY_MAX })}
            onChange={(priority) => setGroups(groups.with(index, { ...group, priority }))}
          />
        </Row>
      ))}
      <h3 className="font-semibold">{t("capacities")}</h3>
      {nodes.map(({ name, capacity }, index) => (
        <Row key={name} name={name}>
          <AmountFields
            value={capacity}
            min={1}
            hint="installed"
            known={stored.nodes[index]?.hardware}
            onChange={(next) => setNodes(nodes.with(index, { name, capacity: next }))}
          />
        </Row>
      ))}
    </EditForm>
  );
}

const Row = ({ name, children }: { name: string; children: ReactNode }) => (
  <fieldset aria-label={name} className="grid items-start gap-3 md:grid-cols-4">
    <span className="break-words md:mt-7">{name}</span>
    {children}
  </fieldset>
);

interface AmountProps {
  value: Amounts;
  min: number;
  /** Real figures to compare with, and what they are. */
  known: Record<keyof Amounts, number | null> | null | undefined;
  hint: "measured" | "installed";
  onChange: (value: Amounts) => void;
}

function AmountFields({ value, min, known, hint, onChange }: AmountProps) {
  const t = useTranslations("priorities");
  return measures.map((measure) => (
    <NumberField
      key={measure}
      label={t(measure)}
      value={value[measure]}
      min={min}
      max={AMOUNT_MAX}
      error={t("range", { min, max: AMOUNT_MAX })}
      hint={t(hint, { amount: String(known?.[measure] ?? t("unknown")) })}
      onChange={(amount) => onChange({ ...value, [measure]: amount })}
    />
  ));
}
