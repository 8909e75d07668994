import { expect, it } from "vitest";
import { en } from "@/components/i18n/en/messages";
import { templateIds, templateOf } from "@/features/application-templates/templates/all";
import { systemOf } from "@/features/application-templates/templates/system";
import { curedFindings } from "@/features/cures/model/cure-of";
import { manualSteps } from "@/features/cures/testing/manual-steps";
import { phrases } from "@/protocol/phrases/all";

const INSTRUCTIONS = [
  /(?<!\S)`(\{(commands?|repair|file)\}|[a-z][\w.-]+ [^`=]+)[^`]*`/,
  /\b(systemctl|modprobe|apt(-get)?|dnf|zypper|ssh|chown|chmod|mkdir|sysctl) [-{a-z]/,
  /\b[Rr]un (there:|on every node[:,]|these commands|['"“`])/,
  /(^|[.:] )Install (?!\{|packages)/,
  /\/etc\//,
];
/** Titles of what the console does, and hints of fields. */
const NO_FINDING = /^(step|task|commands|field|operation\.type|cures\.label)\./;

const instructs = (text: string) => INSTRUCTIONS.some((pattern) => pattern.test(text));

const textsIn = (texts: object, prefix = ""): [string, string][] =>
  Object.entries(texts).flatMap(([key, value]): [string, string][] =>
    typeof value === "string" ? [[prefix + key, value]] : textsIn(value, `${prefix}${key}.`),
  );

const systems = ["debian", "rhel", "sles"].map((id) => systemOf({ id, version: "12" }));
const instructing = [
  ...textsIn({ ...en, phrases: {}, ...phrases })
    .filter(([key, text]) => /^check\..*\.remedy$/.test(key) || (instructs(text) && !NO_FINDING.test(key)))
    .map(([key]) => key),
  ...templateIds
    .filter((id) => systems.some((system) => templateOf(id, system).advice))
    .map((id) => `advice.${id}`),
];
const excused = Object.values(manualSteps).flat();

it("a text that sends the reader to a node has a cure in model/cure-of.ts, or a reason in testing/manual-steps.ts", () => {
  expect(instructing.filter((key) => !(key in curedFindings) && !excused.includes(key))).toEqual([]);
});

it("no reason is left for a text that is cured or gone", () => {
  expect(excused.filter((key) => key in curedFindings || !instructing.includes(key))).toEqual([]);
});

it.each([
  "Run there: a2enmod ssl",
  "Use `lvcreate -n data`.",
  "Try systemctl stop {unit}",
  "It is missing. Install it there.",
  "Edit /etc/exports.",
])("“%s” would be noticed", (text) => expect(instructs(text)).toBe(true));
