import pg from "pg";
import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";
import { type End, repeat } from "@/lab/torture/repeat";
import {
  databaseAddress,
  FOLDER,
  groups,
  MOUNT_POINT,
  ownerOf,
  type Scene,
  webAddress,
} from "@/released/applications";

/** Each write starts programs, which is expensive on hosts with their own kernel. */
const PAUSE_MS = 3000;
/** A write to a busy host may be slow, but it must not fail. */
const WRITE_TIMEOUT_MS = 30_000;

interface Store {
  /** Resolves when the entry is acknowledged. */
  write(entry: number): Promise<unknown>;
  read(): Promise<number[]>;
}

/** Writes numbers to a store until it is stopped, and remembers which were acknowledged. */
export class Ledger {
  /** Entry → time of its acknowledgement. */
  readonly acknowledged = new Map<number, number>();
  readonly failures: string[] = [];
  readonly stop: End;

  constructor(
    readonly name: string,
    private readonly store: Store,
  ) {
    let entry = 0;
    this.stop = repeat(PAUSE_MS, () =>
      store.write(++entry).then(
        () => this.acknowledged.set(entry, Date.now()),
        (thrown) => this.failures.push(`${new Date().toISOString()} ${thrown}`),
      ),
    );
  }

  /** Waits for more acknowledgements. */
  async advance(count: number): Promise<void> {
    const wanted = this.acknowledged.size + count;
    await until(
      () => `${count} writes to the ${this.name}; last failure: ${this.failures.at(-1)}`,
      240,
      async () => this.acknowledged.size >= wanted,
    );
  }

  /** The entries that were acknowledged before `time` and that the store lacks. */
  async lost(time = Date.now()): Promise<number[]> {
    const promised = [...this.acknowledged].filter(([, at]) => at < time).map(([entry]) => entry);
    const present = new Set(await until(`the content of the ${this.name}`, 120, () => this.store.read()));
    return promised.filter((entry) => !present.has(entry));
  }
}

/** A client outside the cluster, at the database's address. */
export function databaseLedger({ lab }: Scene): Ledger {
  const pool = new pg.Pool({
    host: databaseAddress(lab),
    port: 5432,
    user: "shop",
    password: "shop",
    database: "shop",
    connectionTimeoutMillis: WRITE_TIMEOUT_MS,
    query_timeout: WRITE_TIMEOUT_MS,
    allowExitOnIdle: true,
  });
  pool.on("error", () => {}); // The next query connects again.
  const query = async (text: string, values: number[] = []) =>
    (await pool.query<{ id: number }>(text, values)).rows;
  return new Ledger("database", {
    write: (entry) => query("insert into orders values ($1)", [entry]),
    read: async () => (await query("select id from orders")).map(({ id }) => id),
  });
}

/** Appends and flushes. The file exists only where the disk is mounted. */
export async function diskLedger(scene: Scene): Promise<Ledger> {
  const file = `${MOUNT_POINT}/ledger`;
  const owner = async () => scene.lab.host(await ownerOf(scene, groups.disk));
  await (await owner()).run(["dd", "if=/dev/null", `of=${file}`]);
  await (await owner()).run(["sync", "--file-system", file]);
  const append = ["dd", `of=${file}`, "oflag=append", "conv=nocreat,notrunc,fsync", "status=none"];
  const run = onAcceptingHost(scene.lab.hosts);
  return new Ledger("disk", {
    write: (entry) => run(append, `\n${entry}\n`),
    read: async () => numbersIn(await (await owner()).run(["cat", file])),
  });
}

/** One file for each entry, on the node that has the group's address. */
export function folderLedger(scene: Scene): Ledger {
  const script = 'ip -oneline address show to "$1" | grep -q . && dd of="$2" conv=fsync status=none';
  const run = onAcceptingHost(scene.lab.hosts);
  return new Ledger("folder", {
    write: (entry) =>
      run(["sh", "-c", script, "sh", webAddress(scene.lab), `${FOLDER}/${entry}.entry`], `${entry}\n`),
    async read() {
      const owner = scene.lab.host(await ownerOf(scene, groups.folder));
      return numbersIn(await owner.run(["find", FOLDER, "-name", "*.entry", "-exec", "cat", "{}", "+"]));
    },
  });
}

const numbersIn = (text: string): number[] => text.split("\n").filter(Boolean).map(Number);

/** Runs a command on the host that accepted the last one, or else on another. Does not need the console. */
function onAcceptingHost(hosts: LabHost[]): (argv: string[], input: string) => Promise<void> {
  let order = hosts;
  return async (argv, input) => {
    const refusals: unknown[] = [];
    for (const host of order) {
      try {
        await host.run(argv, { input, timeoutMs: WRITE_TIMEOUT_MS });
        order = [host, ...hosts.filter((each) => each !== host)];
        return;
      } catch (thrown) {
        refusals.push(thrown);
      }
    }
    throw new Error(refusals.join("; "));
  };
}
