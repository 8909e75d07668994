import type { LabHost } from "@/lab/lab";

/** Waits until Pacemaker has nothing left to do. */
export const settled = (askedOn: LabHost): Promise<string> =>
  askedOn.run(["crm_resource", "--wait", "--timeout=30s"], { timeoutMs: 40_000 });

/** How often Pacemaker has counted a failure of Web-Server on a node. */
export async function webFailures(askedOn: LabHost, node: string): Promise<number> {
  const said = await askedOn.run(["crm_failcount", "--query", "--resource", "Web-Server", "--node", node]);
  return Number(/value=(\d+)/.exec(said)?.[1]);
}
