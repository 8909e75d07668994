import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { featureEnvironment, readConfig } from "@/server/config";

const forDevelopers = ["UNDERSTUDY_DEV", "UNDERSTUDY_NEXT_DIR"];

/** The console's own schema is private, so its variables are read from the source. Empty lists do not count as defaults. */
const declared = [
  ...[...readFileSync("server/config.ts", "utf8").matchAll(/^ {2}([A-Z][A-Z_]+):(.*(?:\n {4}.*)*)/gm)].map(
    ([, name = "", schema = ""]) => ({ name, hasDefault: /\.default\((?!\[\])/.test(schema) }),
  ),
  ...Object.entries(featureEnvironment).map(([name, schema]) => ({
    name,
    hasDefault: String(schema.safeParse(undefined).data ?? "") !== "",
  })),
].filter(({ name }) => !forDevelopers.includes(name));

const table =
  readFileSync("docs/reference/settings.md", "utf8")
    .split(/^## /m)
    .find((section) => section.startsWith("Variables of the console")) ?? "";

/** A default that is only a code span is a value. Others are descriptions, such as "any". */
const documented = [...table.matchAll(/^\| (`.+?) \| (.+?) \|/gm)].flatMap(([, names = "", stated = ""]) =>
  names
    .split(", ")
    .map((name) => ({ name: name.replaceAll("`", ""), value: /^`([^`]+)`$/.exec(stated)?.[1] })),
);
const documentedDefaults = documented.filter(({ value }) => value !== undefined);

const namesOf = (variables: { name: string }[]) => variables.map(({ name }) => name).sort();

describe("the page of settings", () => {
  it("lists exactly the variables that the console reads", () => {
    expect(namesOf(documented)).toEqual(namesOf(declared));
  });

  it("gives a value for every variable whose schema has a default", () => {
    expect(namesOf(documentedDefaults)).toEqual(namesOf(declared.filter(({ hasDefault }) => hasDefault)));
  });

  it.each(documentedDefaults)("gives the default of $name, $value", ({ name, value }) => {
    expect(readConfig({ NODE_ENV: "test", [name]: value })).toEqual(readConfig({ NODE_ENV: "test" }));
  });
});
