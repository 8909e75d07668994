import { readdir } from "node:fs/promises";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import { type Instance, instanceSchema } from "@/features/database-replication/protocol";

const FOLDER = "/etc/postgresql";
const KEPT_MS = 120_000;
let last: { names: string; at: number; instances: Instance[] } | undefined;

/** Debian's PostgreSQL clusters on this server; undefined: there are none, or they cannot be listed. */
export async function readInstances(): Promise<Instance[] | undefined> {
  try {
    const versions = (await readdir(FOLDER).catch(ifMissing([]))).filter((name) => /^[\d.]+$/.test(name));
    if (versions.length === 0) return undefined;
    const names = JSON.stringify(await Promise.all(versions.map((each) => readdir(`${FOLDER}/${each}`))));
    if (last?.names !== names || performance.now() - last.at > KEPT_MS) {
      const { stdout } = await runCommand("pg_lsclusters", ["--no-header"]);
      const instances = stdout.split("\n").flatMap((line) => {
        const [version, name, port, , , folder] = line.split(/\s+/);
        return (
          instanceSchema.safeParse({ name: `${version}/${name}`, port: Number(port), folder }).data ?? []
        );
      });
      last = { names, at: performance.now(), instances };
    }
    return last.instances.slice(0, 100);
  } catch {
    return undefined;
  }
}
