import { readdir } from "node:fs/promises";
import { hostname } from "node:os";
import { z } from "zod";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { askResourceAgent } from "@/features/database-replication/agent/ask-resource-agent";
import { DEBIAN_INSTANCES, RPM_HOME } from "@/features/database-replication/agent/layouts";
import { type Instance, instanceSchema } from "@/features/database-replication/protocol";

const KEPT_MS = 120_000;
const LISTED_WITHIN_MS = 5000;
let last: { names: string; at: number; instances: Instance[] | undefined } | undefined;

/** The PostgreSQL instances on this server; undefined: there are none, or they cannot be listed. */
export async function readInstances(): Promise<Instance[] | undefined> {
  try {
    const versions = (await readdir(DEBIAN_INSTANCES).catch(ifMissing([]))).filter((name) =>
      /^[\d.]+$/.test(name),
    );
    const folders = versions.length > 0 ? versions.map((each) => `${DEBIAN_INSTANCES}/${each}`) : [RPM_HOME];
    const names = JSON.stringify(await Promise.all(folders.map((folder) => readdir(folder))));
    if (last?.names !== names || performance.now() - last.at > KEPT_MS) {
      const instances = await (versions.length > 0 ? listClusters() : listUnits());
      last = { names, at: performance.now(), instances };
    }
    return last.instances?.slice(0, 100);
  } catch {
    return undefined;
  }
}

async function listClusters(): Promise<Instance[]> {
  const { stdout } = await runCommand("pg_lsclusters", ["--no-header"]);
  return stdout.split("\n").flatMap((line) => {
    const [version, name, port, , , folder] = line.split(/\s+/);
    return instanceSchema.safeParse({ name: `${version}/${name}`, port: Number(port), folder }).data ?? [];
  });
}

/** A failure is cached too, so that it does not delay every report. */
const listUnits = (): Promise<Instance[] | undefined> =>
  askResourceAgent("instances", { engine: "postgresql", node: hostname() }, LISTED_WITHIN_MS)
    .then((answer) => z.object({ instances: z.array(instanceSchema) }).parse(answer).instances)
    .catch(() => undefined);
