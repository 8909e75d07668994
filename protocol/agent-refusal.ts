import { englishOf } from "@/protocol/phrase";
import type { Problem } from "@/protocol/problem";

/** Names of programs by their resource agent or command, where people use another one. */
const names: Record<string, string> = {
  apache: "Apache",
  pgsql: "PostgreSQL",
  mysql: "MySQL",
  "mariadbd-safe": "MariaDB",
  mariadb: "MariaDB",
  exportfs: "nfs-kernel-server",
};

/** Messages of Debian's resource-agents 4.12. The first match counts. */
const missingFile = [/Configuration file (\S+) not found/, /Cannot parse config file \[([^\]]+)\]/];
const missingProgram = [
  /couldn't find command: (\S+)/,
  /program not found/,
  /binary not found/,
  /not found or is not an executable/,
];

/** Why a resource cannot run on a node, from its agent's output; null: only the output itself can say it. */
export function refusalOf(
  type: string,
  node: string,
  output: string,
): Pick<Problem, "code" | "message" | "params"> | null {
  const refusal = (code: "resource.file-missing" | "resource.not-installed", missing: Problem["params"]) => {
    const params = { ...missing, node };
    return { code, message: englishOf(code, params), params };
  };
  for (const pattern of missingFile) {
    const file = pattern.exec(output)?.[1];
    if (file) return refusal("resource.file-missing", { file });
  }
  const agent = type.split(":").at(-1) ?? type;
  for (const pattern of missingProgram) {
    const found = pattern.exec(output);
    const command = found?.[1]?.split("/").at(-1);
    const program = names[command ?? ""] ?? names[agent] ?? command ?? agent;
    if (found) return refusal("resource.not-installed", { program });
  }
  return null;
}
