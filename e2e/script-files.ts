import { readdirSync, readFileSync, statSync } from "node:fs";
import { extname, join } from "node:path";

/** The project's programs in one language. Resource agents and package scripts have no extension, only a first line. */
export const scriptFiles = (extension: string, firstLine: RegExp): string[] =>
  [".ci", "agent", "features", "lab", "server/package"]
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)),
    )
    .filter(
      (file) =>
        extname(file) === extension ||
        (extname(file) === "" && statSync(file).isFile() && firstLine.test(readFileSync(file, "utf8"))),
    );
