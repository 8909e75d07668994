import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

/** Those that start a program at all; everything else asks them. */
const starters = [
  "agent/helper-program.ts",
  "agent/package/formats/run-packer.ts",
  "agent/run-command.ts",
  "agent/while-locked.ts",
  "server/build/build.ts",
  "server/database/embedded-postgres.ts",
  "server/database/install-postgres.ts",
  "server/database/npm-postgres.ts",
  "server/database/postgres-user.ts",
  "server/build/generate.mjs",
  "server/package/build.ts",
  "server/package/build-node.ts",
  "server/package/runtime.ts",
  "server/start/start.ts",
];
/** These name Podman's option `--env`, not the program. */
const podmanOptions: Record<string, string> = {
  "agent/containers/podman-command.ts": 'e: "env"',
  "features/standby-check/agent/containers/podman-maker.ts": 'repeated("env"',
};
const sources = ["agent", "cli", "common", "compiler", "features", "protocol", "server"]
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`),
  )
  .filter((path) => /\.(ts|mjs)$/.test(path) && !/\.(test|e2e)\.ts$|\/(testing|generated)\//.test(path))
  .map((path) => ({ path, text: readFileSync(path, "utf8") }));

it("no shell anywhere (Hawk CVE-2020-35458): programs get lists of arguments, and few files start any", () => {
  expect(sources.length).toBeGreaterThan(300);
  const starting = sources.filter(({ text }) => text.includes("child_process")).map(({ path }) => path);
  expect(starting.sort()).toEqual(starters.toSorted());
  for (const { path, text } of sources) {
    expect([path, /\bshell\s*:|\b(exec|execSync)\(\s*[`"'a-z]/.test(withoutMethods(text))]).toEqual([
      path,
      false,
    ]);
    // Texts for people may name the program, as `sh`; a quoted name on its own would be an argument.
    const code = path.startsWith("protocol/phrases/")
      ? text.replace(/`sh`/g, "")
      : text.replace(podmanOptions[path] ?? "", "");
    expect([path, /["'`](\/bin\/|\/usr\/bin\/)?(sh|bash|dash|env)["'`]/.test(code)]).toEqual([path, false]);
  }
});

/** `pattern.exec(text)` is no program. */
const withoutMethods = (text: string) => text.replace(/[\w)\]/]\??\.exec\(/g, "");

it("temporary files are created where no other user can create them first (Hawk CVE-2021-25314)", () => {
  for (const { path, text } of sources) {
    const uses = text.match(/tmpdir\(\)|["'`]\/tmp\b/g) ?? [];
    const made = text.match(/mkdtemp\(join\(tmpdir\(\)/g) ?? [];
    expect([path, uses.length]).toEqual([path, made.length]);
  }
});
