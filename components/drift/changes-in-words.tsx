"use client";
import { useTranslations } from "use-intl";
import { ChangeTable } from "@/components/drift/change-table";
import type { ConfigurationChange, PropertyChange } from "@/protocol/configuration-change";

interface Props {
  /** The CIB elements behind them. */
  changes: readonly ConfigurationChange[];
  properties: readonly PropertyChange[];
  ours: "before" | "now" | "theirs";
  theirs: "next" | "earlier" | "now";
}

/** Fields whose values are names or free text. One of them may be the key of a text: `public` is a usual network name. */
const freeText =
  /^(name|description|members|standbyPartner|dependsOn|preferredOwners|possibleOwners|watchedNetworks|delay\.node|parameters\.|plugs|pidFile)/;

/** Differences of a configuration as the forms name them; the elements behind them are folded. */
export function ChangesInWords({ changes, properties, ours, theirs }: Props) {
  const t = useTranslations("drift");
  const rows = [...properties, ...changes.flatMap(networkProperty)];
  const nameOf = (field: string) => {
    const [first = "", ...rest] = field.split(".");
    // A node's name may be the key of a text.
    if (first === "plugs") return t("fields.plugs", { node: rest.join(".") });
    const key = `fields.${field}` as "fields.name";
    return t.has(key) ? t(key) : rest.join(".") || first;
  };
  const textOf = (field: string, value: string | null) => {
    if (value === null) return t("none");
    const key = `values.${value}` as "values.true";
    return !freeText.test(field) && /^[a-z-]+$/.test(value) && t.has(key) ? t(key) : value;
  };
  return (
    <>
      {rows.length > 0 ? (
        <table className="w-full text-left" data-changes>
          <thead>
            <tr className="text-ink-soft text-xs">
              <th className="px-2 font-medium">{t("object")}</th>
              <th className="px-2 font-medium">{t("field")}</th>
              <th className="px-2 font-medium">{t(ours)}</th>
              <th className="px-2 font-medium">{t(theirs)}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map(({ kind, object, field, ours: before, theirs: after }) => (
              <tr key={`${kind} ${object} ${field}`} className="border-line border-t align-top">
                <td className="select-text break-words px-2">{object}</td>
                <td className="px-2">
                  {field === null ? t(before === null ? "came" : "went") : nameOf(field)}
                </td>
                <td className="select-text break-words px-2">{textOf(field ?? "name", before)}</td>
                <td className="select-text break-words px-2">{textOf(field ?? "name", after)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      ) : null}
      {changes.length > 0 ? (
        <details className="mt-1 text-xs" open={rows.length === 0}>
          <summary>{t("technical", { count: changes.length })}</summary>
          <ChangeTable changes={changes} ours={ours} theirs={theirs} />
        </details>
      ) : null}
    </>
  );
}

/** Networks are not in the CIB, and their changes name the fields already. */
function networkProperty({ element, object, field, ours, theirs }: ConfigurationChange) {
  if (element !== "network") return [];
  const isCommon = field === null || field === "name" || field === "description";
  return [{ kind: element, object, field: isCommon ? field : `network.${field}`, ours, theirs }] as const;
}
