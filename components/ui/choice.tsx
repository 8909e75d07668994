"use client";
import { Field, Select } from "@/components/ui/field";

interface Props<Value> {
  label: string;
  hint?: string;
  options: readonly Value[];
  textOf?: (value: Value) => string;
  value: Value;
  onChange: (value: Value) => void;
}

/** A labelled list of fixed options. */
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
