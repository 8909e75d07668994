import { readdirSync, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";
import { type Diagnostic, PositionEncoding, Workspace } from "@astral-sh/ruff-wasm-nodejs";

// `npm run check:python`: Ruff over all Python files. Resource agents have no file extension.

const settings = {
  "target-version": "py311",
  lint: { select: ["E4", "E7", "E9", "F", "W", "B", "ANN0", "ANN2"] },
};
const ruff = new Workspace(settings, PositionEncoding.Utf16);

const isPython = (file: string): boolean =>
  extname(file) === ".py" ||
  (extname(file) === "" && statSync(file).isFile() && /^#!.*python/.test(readFileSync(file, "utf8")));

const files = ["agent", "features", "lab"]
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)),
  )
  .filter(isPython);
const findings = files.flatMap((file) =>
  (ruff.check(readFileSync(file, "utf8")) as Diagnostic[]).map(
    ({ code, message, start_location }) => `${file}:${start_location.row} ${code} ${message}`,
  ),
);
console.log([...findings, `Checked ${files.length} Python files.`].join("\n"));
process.exitCode = findings.length === 0 ? 0 : 1;
