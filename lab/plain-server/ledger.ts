/** A list reads thousands of files, after a failover from a cold cache. */
const ANSWER_MS = { POST: 2000, GET: 50_000 };

/** The HTTP interface of every service in this folder: POST with `?n=NUMBER` stores an entry, and GET lists one per line. */
export interface Ledger {
  /** true: the service has acknowledged the entry, after writing it to its disk. */
  write(address: string, entry: number): Promise<boolean>;
  /** In ascending order. @throws Error if the service does not answer */
  list(address: string): Promise<number[]>;
}

export function ledgerAt(port: number, path: string): Ledger {
  async function ask(address: string, method: keyof typeof ANSWER_MS, query = ""): Promise<string> {
    const url = `http://${address}:${port}${path}${query}`;
    const response = await fetch(url, {
      method,
      headers: { connection: "close" },
      signal: AbortSignal.timeout(ANSWER_MS[method]),
    });
    if (!response.ok) throw new Error(`${url} answers ${response.status}`);
    return response.text();
  }
  return {
    write: async (address, entry) =>
      (await ask(address, "POST", `?n=${entry}`).catch(() => "")) === "stored\n",
    list: async (address) =>
      (await ask(address, "GET"))
        .split("\n")
        .filter(Boolean)
        .map(Number)
        .sort((a, b) => a - b),
  };
}

/** For the commands of a set-up, on a busy machine. */
export const SLOW = { timeoutMs: 120_000 };
