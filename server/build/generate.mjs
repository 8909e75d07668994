/**
 * `npm run generate`: what is made from other files and not kept with them, each when it is not newer than those.
 * The database client from prisma/schema.prisma: Prisma wants an engine that it would download, but does not use it for
 * this, so any program in its place serves. The command line's types from protocol/api.ts. The help from docs/manual.
 * The list of features' Chinese texts from that of the English ones.
 */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";

const [english, chinese] = ["features/words.en.ts", "features/words.zh.ts"];
if (!isCurrent(chinese, [english])) {
  const list = readFileSync(english, "utf8").replaceAll('/words.en"', '/words.zh"');
  writeFileSync(chinese, `// Generated from ${english}. Do not edit.\n${list}`);
}
make(
  "server/database/generated/client.ts",
  ["prisma/schema.prisma"],
  ["node_modules/prisma/build/index.js", "generate", "--no-hints"],
);
const apiTypes = "cli/generated/console-api.d.ts";
// Only the type check reads them, and they take longest.
if (!process.argv.includes("--without-types"))
  make(
    apiTypes,
    [...filesIn("protocol", "features"), "server/http/openapi.ts"],
    ["--import", "tsx", "server/build/write-client-types.ts", apiTypes],
  );
const manual = "components/help/generated/manual.json";
const chapters = filesIn("docs/manual", "docs/reference");
make(
  manual,
  [...chapters, "components/help/read-manual.ts"],
  ["--import", "tsx", "components/help/write-manual.ts", manual],
);

function filesIn(...folders) {
  return folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`),
  );
}

function isCurrent(made, sources) {
  const madeAt = statSync(made, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return sources.every((source) => statSync(source).mtimeMs < madeAt);
}

/** Does not wait: the files are independent, and are made side by side. */
function make(made, sources, script) {
  if (isCurrent(made, sources)) return;
  const env = { ...process.env, PRISMA_SCHEMA_ENGINE_BINARY: "/bin/true", CHECKPOINT_DISABLE: "1" };
  execFile(process.execPath, script, { env }, (error, stdout, stderr) => {
    if (!error) return;
    console.error(`${stdout}${stderr}`);
    process.exitCode = 1;
  });
}
