import { createHash } from "node:crypto";
import { mkdir, readFile, rm } from "node:fs/promises";
import { paths } from "@/agent/paths";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";

const FOLDER = `${paths.state}/cures`;

/** What a cure has done on this server, for later checks. */
export function cureRecord<Content>(...key: string[]) {
  const file = `${FOLDER}/${createHash("sha256").update(JSON.stringify(key)).digest("hex")}.json`;
  return {
    read: (): Promise<Content | null> => readFile(file, "utf8").then(JSON.parse, ifMissing(null)),
    async write(content: Content) {
      await mkdir(FOLDER, { recursive: true, mode: 0o700 });
      await writeAtomically(file, JSON.stringify(content), 0o600);
    },
    remove: () => rm(file, { force: true }),
  };
}
