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

interface Listing {
  /** The folders' entries, and since when they are these. */
  names: string;
  changedAt: number;
  expiresAt: number;
  instances: Instance[] | undefined;
}
let last: Listing | undefined;

/** The PostgreSQL instances on this server; undefined: there are none, or they cannot be listed. */
export async function readInstances(): Promise<Instance[] | undefined> {
  try {
    const versions = (await readdir(DEBIAN_INSTANCES).catch(ifMissing([]))).filter((name) =>
      /^[\d.]+$/.test(name),
    );
    const folders = versions.length > 0 ? versions.map((each) => `${DEBIAN_INSTANCES}/${each}`) : [RPM_HOME];
    const names = JSON.stringify(await Promise.all(folders.map((folder) => readdir(folder))));
    const now = performance.now();
    if (last?.names !== names || now >= last.expiresAt) {
      const changedAt = last?.names === names ? last.changedAt : now;
      const instances = await (versions.length > 0 ? listClusters() : listUnits());
      // A new instance has its folder before initdb has run, and is listed only afterwards. So a recent change is cached briefly.
      last = { names, changedAt, expiresAt: now + Math.min(now - changedAt, KEPT_MS), instances };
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
