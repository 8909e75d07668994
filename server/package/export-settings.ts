import { readFileSync } from "node:fs";
import { parseEnvironmentFile } from "@/protocol/environment-file";

// For files/understudy: turns the service's settings on standard input into commands for its shell.
for (const [name, value] of parseEnvironmentFile(readFileSync(0, "utf8")))
  console.log(`export ${name}='${value.replaceAll("'", `'\\''`)}'`);
