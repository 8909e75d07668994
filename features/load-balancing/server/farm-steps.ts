import { poll } from "@/common/poll";
import type { DefinedFarm } from "@/features/load-balancing/compiler/read-farms";
import type { Farm } from "@/features/load-balancing/protocol";
import { inspectFarm, type Scope, type Site } from "@/features/load-balancing/server/inspect-farm";
import { readLiveFarms } from "@/features/load-balancing/server/read-live-farms";
import { phrase, problemError, refusalError } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { requireNode } from "@/server/operations/executors/node-operations";
import { installOnServer } from "@/server/operations/steps/install-on-server";

const WAIT_SECONDS = 120;
export const packageOf = { shares: "nftables", haproxy: "haproxy" } as const;

/** Refuses servers that cannot serve. Only then installs what they lack, and lets that program judge the settings. */
export async function prepareServers(
  run: OperationRun,
  site: Site,
  farm: DefinedFarm,
  scope: Scope,
): Promise<void> {
  const { mechanism } = farm;
  const inspect = () =>
    run.step(phrase("step.inspect-farm"), {}, async () => {
      const findings = await inspectFarm(site, farm, { ...scope, mechanisms: [mechanism] });
      const [fault] = [...findings.faults, ...findings.against[mechanism]];
      if (fault) throw refusalError(fault);
      return findings;
    });
  const { found, warnings } = await inspect();
  for (const warning of warnings)
    await run.check(warning, {}, async () => ({ state: "warning", finding: null }));
  const lacking = scope.nodes.filter((node) => !found.get(node)?.mechanisms[mechanism]?.isInstalled);
  await settleAll(
    lacking.map((node) =>
      run.step(phrase("step.install-balancer", { name: packageOf[mechanism], node }), { node }, () =>
        installOnServer(run, requireNode(site.definition, node), [packageOf[mechanism]]),
      ),
    ),
  );
  if (lacking.length > 0) await inspect();
}

export async function serversIn(
  site: Site,
  { resource }: DefinedFarm,
  ...states: Farm["servers"][number]["state"][]
): Promise<string[]> {
  const farm = (await readLiveFarms(site)).find((each) => each.resource === resource);
  return (farm?.servers ?? []).filter(({ state }) => states.includes(state)).map(({ node }) => node);
}

/** Refuses a change that takes the last working server from the farm or from one of its routes. */
export function requireServersLeft({ name, servers, rules }: DefinedFarm, working: readonly string[]): void {
  const left = servers
    .filter(({ node, drained }) => !drained && working.includes(node))
    .map(({ node }) => node);
  if (servers.every(({ drained }) => drained) || (working.length > 0 && left.length === 0))
    throw problemError({ code: "farm.last-server", params: { name } });
  for (const { host, path, servers: own } of rules.flatMap(({ routes }) => routes))
    if (own.some((node) => working.includes(node)) && !own.some((node) => left.includes(node)))
      throw problemError({ code: "farm.last-server", params: { name: host + path } });
}

/** Waits until the servers themselves report that they serve, or that they are drained if they should be. */
export async function waitForServers(
  run: OperationRun,
  load: () => Promise<Site>,
  farm: DefinedFarm,
  nodes: readonly string[],
): Promise<void> {
  if (!farm.isOnline) return;
  await run.step(phrase("step.wait-farm", { farm: farm.name }), {}, async () => {
    let late = nodes;
    const isReady = async () => {
      const site = await load();
      const ready = await serversIn(site, farm, "serving", "draining", "drained");
      late = nodes.filter((node) => !ready.includes(node));
      for (const { node, last } of site.state?.resources[farm.resource]?.failCounts ?? [])
        if (late.includes(node) && last?.operation === "start")
          throw problemError({
            code: "resource.failed",
            params: { resource: farm.resource, operation: "start", node, reason: last.text },
          });
      return late.length === 0;
    };
    if (await poll(isReady, { withinMs: WAIT_SECONDS * 1000, everyMs: 500 })) return;
    throw problemError({ code: "farm.not-ready", params: { nodes: late.join(", "), seconds: WAIT_SECONDS } });
  });
}
