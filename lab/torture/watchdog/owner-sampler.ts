import type { LabHost } from "@/lab/lab";
import { monotonicMs } from "@/lab/torture/monotonic";
import type { Holding } from "@/lab/torture/records";
import { type End, repeat } from "@/lab/torture/repeat";
import { LEDGER_FOLDER } from "@/lab/torture/stage";

const EVERY_MS = 200;

/** Reads from each host's kernel whether it has the address and the mount. Works during a partition. */
export class OwnerSampler {
  readonly holdings: Holding[] = [];
  readonly #ends: End[];

  constructor(hosts: LabHost[], address: string) {
    this.#ends = hosts.map((host) => this.#watch(host, address));
  }

  async end(): Promise<void> {
    await Promise.all(this.#ends.map((end) => end()));
  }

  #watch(host: LabHost, address: string): End {
    const signs = [
      ["address", `-- ${address}\n`],
      ["mount", ` ${LEDGER_FOLDER} `],
    ] as const;
    const open = new Map<string, Holding>();
    return repeat(EVERY_MS, async () => {
      const asked = monotonicMs();
      const text = await host
        .run(["cat", "/proc/net/fib_trie", "/proc/mounts"], { timeoutMs: 3000 })
        .catch(() => null);
      if (text === null) return;
      for (const [what, sign] of signs) {
        const holding = open.get(what);
        if (!text.includes(sign)) open.delete(what);
        else if (holding) holding.to = asked;
        else {
          const begun = { host: host.name, what, from: monotonicMs(), to: monotonicMs() };
          open.set(what, begun);
          this.holdings.push(begun);
        }
      }
    });
  }
}
