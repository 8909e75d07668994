import type { Page } from "@playwright/test";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, type Stand, type WebCluster, waitHealthy } from "@/e2e/stand";
import { handOutAgent } from "@/lab/stand/hand-out-agent";

const UPDATE_MS = 240_000;
const PACKAGES = ["understudy-agent", "understudy-resource-agents"];

/**
 * On a healthy cluster of RPM stand-ins: an agent that crashes is rolled back, then a good one reaches every node.
 * Neither restarts the cluster or nginx. The console keeps handing out the good one.
 */
export async function updateAgentsWithRollback(page: Page, stand: Stand, cluster: WebCluster): Promise<void> {
  const { client, lab, agentFolder } = stand;
  const dialog = page.getByRole("dialog");
  const nodes = Object.keys((await client.state()).clusters[cluster.id]?.nodes ?? {});
  const onNodes = (...argv: string[]) => Promise.all(nodes.map((name) => lab.host(name).run(argv)));
  const processes = () => onNodes("pgrep", "--exact", "corosync|pacemakerd|nginx");
  const programs = () => onNodes("sha256sum", "/usr/lib/understudy/agent.cjs");
  const before = { processes: await processes(), programs: await programs() };

  async function startUpdate(change: (program: string) => string): Promise<string> {
    const { digest } = await handOutAgent(agentFolder, change);
    await client.waitForState("the console's new agent", 30, ({ agent }) => agent?.digest === digest);
    await page.goto(`${stand.console.url}/clusters/${cluster.id}`);
    await chooseCommand(page, "Action", "Update Agents…");
    await dialog.getByRole("button", { name: "Update agents" }).click();
    return digest;
  }

  async function expectUndisturbed(): Promise<void> {
    await dialog.getByRole("button", { name: "Close" }).last().click();
    await waitHealthy(stand, cluster);
    expect((await onNodes("rpm", "--verify", ...PACKAGES)).join("")).toBe("");
    expect(await processes()).toEqual(before.processes);
  }

  await startUpdate((program) => `process.exit(1);\n${program}`);
  await expect(dialog).toContainText("The previous agent was restored", { timeout: UPDATE_MS });
  await expect(dialog).toContainText("not updated:");
  await seen(page, "agent-rolled-back");
  expect(await programs()).toEqual(before.programs);
  await expectUndisturbed();

  const digest = await startUpdate((program) => `${program}\n// the next one\n`);
  await operationSucceeds(dialog, UPDATE_MS);
  await seen(page, "agents-updated");
  for (const program of await programs()) expect(program).toContain(digest);
  await expectUndisturbed();
}
