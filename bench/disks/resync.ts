import type { LabHost } from "@/lab/lab";
import { until } from "@/lab/stand/until";

const missingMib = async (standby: LabHost): Promise<number> =>
  Number(/\boos:(\d+)/.exec(await standby.run(["cat", "/proc/drbd"]))?.[1]) / 1024;

async function waitComplete(standby: LabHost): Promise<void> {
  await standby.run(["drbdsetup", "wait-sync", "0"], { timeoutMs: 900_000 });
  const state = await standby.run(["drbdadm", "dstate", "Data"]);
  if (!state.startsWith("UpToDate")) throw new Error(`the resync ended with ${state}`);
}

/** Of a full resync, from the command until the copy is complete. */
export async function resyncSeconds(standby: LabHost): Promise<number> {
  const began = performance.now();
  await standby.run(["drbdadm", "invalidate", "Data"]);
  await waitComplete(standby);
  return (performance.now() - began) / 1000;
}

/** Does `work` while a full resync runs. Also returns the resync's rate in that time. */
export async function duringResync<T>(
  standby: LabHost,
  work: () => Promise<T>,
): Promise<{ result: T; mibPerSecond: number }> {
  await standby.run(["drbdadm", "invalidate", "Data"]);
  const before = await until("the resync has begun", 30, async () => (await missingMib(standby)) || null);
  const began = performance.now();
  const result = await work();
  const after = await missingMib(standby);
  const mibPerSecond = (before - after) / ((performance.now() - began) / 1000);
  if (!after) throw new Error("the resync ended before the writers");
  await waitComplete(standby);
  return { result, mibPerSecond };
}
