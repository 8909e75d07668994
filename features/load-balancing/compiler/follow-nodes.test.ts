import { describe, expect, it } from "vitest";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { goBack } from "@/compiler/safety/go-back";
import { farmsOnNodes } from "@/features/load-balancing/compiler/follow-nodes";
import { farmsOf } from "@/features/load-balancing/compiler/read-farms";
import { layoutOf, objectsOf, withFarm } from "@/features/load-balancing/compiler/with-farm";
import { settingsSchema } from "@/features/load-balancing/protocol-settings";
import type { Definition } from "@/protocol/definition";
import { sampleDefinition } from "@/server/clusters/sample-reports";

describe.each(["shares", "haproxy"] as const)("a farm with %s", (mechanism) => {
  function withFarmOf(rule: object = {}, drained: string[] = []): Definition {
    const settings = settingsSchema.parse({
      servers: ["alpha", "beta"],
      rules: [{ protocol: "tcp", from: 80, to: 80, weights: { alpha: 10, beta: 20 }, ...rule }],
      check: { kind: "http", port: 80 },
    });
    const layout = layoutOf(sampleDefinition, "192.0.2.80", settings);
    const servers = layout.servers.map((each) => ({ ...each, drained: drained.includes(each.node) }));
    const farm = { ...objectsOf("Site", mechanism), ...layout, servers, mechanism };
    return withFarm(sampleDefinition, { ...farm, serviceGroup: null, isOnline: true });
  }
  const made = withFarmOf();
  const evict = (before: Definition) => farmsOnNodes(before, withoutNode(before, "beta"));
  const renumbered = (from: string, to: string): Definition => ({
    ...made,
    networks: JSON.parse(JSON.stringify(made.networks).replaceAll(from, to)),
  });

  it("is left alone by other changes", () => expect(farmsOnNodes(sampleDefinition, made)).toBe(made));

  it("loses an evicted server with its weight, and stays a farm with one server (L5)", () => {
    const after = evict(made);
    expect(farmsOf(after)).toMatchObject([{ servers: [{ node: "alpha" }] }]);
    expect(JSON.stringify(after.configuration)).not.toContain("beta");
  });

  it("does not get it back by Go Back", () => {
    const now = evict(made);
    expect(farmsOf(farmsOnNodes(now, goBack(now, made)))).toEqual(farmsOf(now));
  });

  it("keeps its last serving server, and that of a route", () => {
    expect(() => evict(withFarmOf({}, ["alpha"]))).toThrow(/no server that takes clients/);
    const routed = withFarmOf({ protocol: "http", routes: [{ path: "/shop", servers: ["beta"] }] });
    expect(() => evict(routed)).toThrow(/a route of the farm/);
  });

  it("follows a server's address, also through Go Back", () => {
    const now = farmsOnNodes(made, renumbered("192.0.2.12", "192.0.2.99"));
    expect(farmsOf(now)[0]?.servers[1]?.address).toBe("192.0.2.99");
    expect(farmsOf(farmsOnNodes(now, goBack(now, made)))).toEqual(farmsOf(now));
  });

  it("refuses that all servers leave the subnet of its address", () =>
    expect(() => farmsOnNodes(made, renumbered("192.0.2.", "203.0.113."))).toThrow(/subnet of its address/));
});
