import { X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { readFarms } from "@/features/load-balancing/agent/read-farms";
import { type Inspection, inspectionSchema } from "@/features/load-balancing/protocol";

/** By the resource agent, so that a server is checked as it will be when it serves. */
const inspect: Executor<"farm.inspect"> = async (input, context) => {
  const { stdout } = await runCommand("/usr/lib/ocf/resource.d/understudy/farm", ["inspect"], {
    input: JSON.stringify(input),
    timeoutMs: context.remainingMs(),
  });
  const found = inspectionSchema.parse(JSON.parse(stdout));
  const usable = input.farm.rules
    .filter(
      ({ protocol, certificate }) => protocol === "https" && !found.badCertificates.includes(certificate),
    )
    .map(({ certificate }) => certificate);
  return { ...found, certificates: await Promise.all([...new Set(usable)].map(readCertificate)) };
};

async function readCertificate(path: string): Promise<NonNullable<Inspection["certificates"]>[number]> {
  const { fingerprint256, validFrom, validTo } = new X509Certificate(await readFile(path));
  return { path, fingerprint: fingerprint256, validFrom, validTo };
}

const read: Executor<"farm.read"> = async () => ({ farms: (await readFarms()) ?? [] });

export const farmExecutors = { "farm.inspect": inspect, "farm.read": read } as const;
