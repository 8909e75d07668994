import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";

const require = createRequire(import.meta.url);
const types = join(require.resolve("@grafana/schema"), "../../types");
const shipped = readFileSync("docs/monitoring/grafana-dashboard.json", "utf8");

/** Grafana publishes the schema of dashboards and panels as TypeScript types, so the compiler checks a file against it. */
function schemaErrors(dashboard: string): string {
  const { panels }: { panels: { type: string; options?: object }[] } = JSON.parse(dashboard);
  const source = [
    // JSON has the values of enums, and Grafana fills in options that are left out.
    `type Json<T> = T extends string ? \`\${T}\` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;`,
    "type Some<T> = { [K in keyof T]?: Some<T[K]> };",
    `(${dashboard}) satisfies Json<import("${types}/index").Dashboard>;`,
    ...panels.map(({ type, options = {} }) => {
      const module = `${types}/raw/composable/${type.replace("-", "")}/panelcfg/x/types.gen`;
      return `(${JSON.stringify(options)}) satisfies Some<Json<import("${module}").Options>>;`;
    }),
  ];
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, "dashboard.ts"), source.join("\n"));
  const compiler = join(process.cwd(), "node_modules/typescript-7/bin/tsc");
  const options = ["--noEmit", "--strict", "--skipLibCheck", "--module", "preserve"];
  const { stdout, stderr } = spawnSync(process.execPath, [compiler, ...options, "dashboard.ts"], { cwd });
  return `${stdout}${stderr}`;
}

it("the dashboard and the options of its panels fit Grafana's schema", () => {
  expect(schemaErrors(shipped)).toBe("");
});

it("a misspelled value or option does not", () => {
  const errors = schemaErrors(shipped.replace('"absolute"', '"absolut"').replace("graphMode", "grafMode"));
  expect(errors).toMatch(/"absolut".*grafMode/s);
});
