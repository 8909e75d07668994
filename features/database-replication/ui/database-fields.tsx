"use client";
import { useTranslations } from "use-intl";
import { Field, Select } from "@/components/ui/field";
import { ASYNCHRONOUS_LOSS_SECONDS, type Mode, modeSchema } from "@/features/database-replication/protocol";

interface Props<Value> {
  label: string;
  hint?: string;
  options: readonly Value[];
  textOf?: (value: Value) => string;
  value: Value;
  onChange: (value: Value) => void;
}

export function Choice<Value extends string>({
  label,
  hint,
  options,
  textOf = String,
  value,
  onChange,
}: Props<Value>) {
  return (
    <Field label={label} hint={hint}>
      <Select value={value} onChange={(event) => onChange(options[event.target.selectedIndex] ?? value)}>
        {options.map((option) => (
          <option key={option} value={option}>
            {textOf(option)}
          </option>
        ))}
      </Select>
    </Field>
  );
}

export function ModeChoice(props: Pick<Props<Mode>, "value" | "onChange">) {
  const t = useTranslations("databases");
  return (
    <Choice
      label={t("mode.label")}
      hint={t(`mode.${props.value}Hint`, { seconds: ASYNCHRONOUS_LOSS_SECONDS })}
      options={modeSchema.options}
      textOf={(mode) => t(`mode.${mode}`)}
      {...props}
    />
  );
}
