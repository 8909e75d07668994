import { CLOUD_FENCE_TYPE, CLOUD_SINCE } from "@/features/cloud/protocol";
import type { Settings } from "@/features/cloud/providers/provider";
import { wrongSettings } from "@/features/cloud/providers/wrong-settings";
import type { HostReport } from "@/protocol/host-report";
import { phrase, problemError } from "@/protocol/phrase";
import { isInSubnet, prefixOf } from "@/protocol/subnet";
import { surroundingsOf } from "@/protocol/surroundings";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import { settleAll } from "@/server/operations/engine/settle-all";

const contains = (outer: string, inner: string): boolean =>
  prefixOf(outer) <= prefixOf(inner) && isInSubnet(inner.split("/")[0] ?? "", outer);

/** Routed addresses must be outside a node's subnets, secondary addresses inside one. */
export function requireFittingRange(
  { method, address_range: range = "" }: Settings,
  node: string,
  report: HostReport,
): void {
  // Google and Hetzner give each server a /32, which says nothing about its subnet.
  const subnets = surroundingsOf([report]).subnets.filter(
    (each) => !each.includes(":") && prefixOf(each) < 32,
  );
  const params = { node, range, subnets: subnets.join(", ") };
  if (method === "route" && subnets.some((each) => contains(each, range) || contains(range, each)))
    throw problemError({ code: "cloud.range-inside", params });
  if (method === "secondary" && subnets.length > 0 && !subnets.some((each) => contains(each, range)))
    throw problemError({ code: "cloud.range-outside", params });
}

/** The settings are in the CIB, so nodes only check them. */
export const cloudSettings: NodeSettings = {
  changes: () => [],
  apply: async () => async () => undefined,
  async checkFenceDevice(run, { type, parameters, plugs }, secrets, nodes) {
    if (type !== CLOUD_FENCE_TYPE) return;
    const settings = { ...parameters, ...secrets };
    const wrong = wrongSettings(settings);
    if (wrong.length > 0) throw problemError({ code: "cloud.setting", params: { detail: wrong.join(", ") } });
    const unverified = new Set<string>();
    await settleAll(
      nodes.map((on) => {
        const node = on.name;
        return run.step(phrase("step.check-cloud", { node }), { node }, async () => {
          if (run.isOlderThan(on, CLOUD_SINCE))
            throw problemError({ code: "cloud.agent-too-old", params: { node } });
          requireFittingRange(settings, node, await run.task(on, "host.report", {}, 15));
          const input = { settings, instance: plugs[node] ?? "", instances: Object.values(plugs) };
          for (const right of (await run.task(on, "cloud.check", input, 80)).unverified)
            unverified.add(right);
        });
      }),
    );
    if (unverified.size > 0)
      await run.check(phrase("check.cloud-rights"), {}, async () => ({
        state: "warning",
        finding: phrase("check.cloud-rights.unverified", { rights: [...unverified].join(", ") }),
      }));
  },
};
