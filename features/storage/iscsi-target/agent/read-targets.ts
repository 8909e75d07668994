import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { HostReport } from "@/protocol/host-report";
import { iscsiNameSchema } from "@/protocol/iscsi-names";

const TARGETS = "/sys/kernel/config/target/iscsi";
const list = (folder: string): Promise<string[]> => readdir(folder).catch(() => []);

export async function readTargets(): Promise<HostReport["iscsiTargets"]> {
  const targets = (await list(TARGETS)).filter((name) => iscsiNameSchema.safeParse(name).success);
  return Promise.all(
    targets.map(async (target) => ({
      target,
      initiators: await readInitiators(join(TARGETS, target, "tpgt_1/acls")),
    })),
  );
}

const readInitiators = async (folder: string) =>
  Promise.all(
    (await list(folder)).map(async (name) => {
      const session = await readFile(join(folder, name, "info"), "utf8").catch(() => "");
      return {
        name,
        from: [...session.matchAll(/LOGGED_IN\s+Address (\S+)/g)].map(([, address = ""]) => address),
      };
    }),
  );
