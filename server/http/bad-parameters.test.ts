import { describe, expect, it } from "vitest";
import { phrases as zh } from "@/components/i18n/zh/phrases/all";
import { triedDrill } from "@/features/drills/testing/cases";
import { api, type EndpointName } from "@/protocol/api";
import { JOIN_USES_MAX } from "@/protocol/join-tokens";
import { phrases as en } from "@/protocol/phrases/all";
import { nobody } from "@/protocol/testing/bad-fields";
import {
  type Bad,
  MISSING,
  notAdapters,
  notAddresses,
  notChoices,
  notIds,
  notLists,
  notNames,
  notNodes,
  notNull,
  notParameterNames,
  notRecords,
  notTexts,
  notTypes,
  notUuids,
  notWholeNumbers,
  tellsField,
  tries,
} from "@/protocol/testing/bad-values";
import { schemaFields } from "@/protocol/testing/schema-fields";
import { consoleWithoutAgents, shown } from "@/server/http/testing/console-without-agents";
import { badInAddress, goodInAddress } from "@/server/testing/bad-addresses";

describe("bad values sent to the API", { timeout: 120_000 }, () => {
  const scene = consoleWithoutAgents([en, zh]);
  const { refusesAll } = scene;

  const goodOf = (name: EndpointName, field: string) =>
    name === "describeFenceType" && field === "params.type"
      ? "fence_x"
      : (goodInAddress[field] ?? scene.known.clusterId);
  const addressed = (Object.keys(api) as EndpointName[]).flatMap((name) =>
    (["params", "query"] as const).flatMap((place) =>
      schemaFields(api[name][place]).map((field) => [name, `${place}.${field}`] as const),
    ),
  );
  it.each(addressed)("refuses every bad value in the address of %s: %s", async (name, field) => {
    const { method, path } = api[name];
    const values = badInAddress[field] ?? [];
    expect(values.length, `bad values for ${field}`).toBeGreaterThan(1);
    const required = Object.keys(api[name].query.shape).filter((each) => `query.${each}` in goodInAddress);
    for (const value of values) {
      const of = (each: string) => encodeURIComponent(each === field ? value : goodOf(name, each));
      const query = [...new Set([...required, ...(field.startsWith("query.") ? [field.slice(6)] : [])])].map(
        (each) => `${each.replace(".*", "")}=${of(`query.${each}`)}`,
      );
      const address = `${path.replace(/\{(\w+)\}/g, (_, each) => of(`params.${each}`))}?${query.join("&")}`;
      const { status, body } = await scene.tested.call(method.toUpperCase(), address, scene.cookie);
      const said = `${shown(value)}: ${status} ${body.code} ${shown(body.detail)}`;
      expect([status >= 400 && status < 500, body.code in en || body.code === "input.invalid"], said).toEqual(
        [true, true],
      );
      // What is named there is not to be found, or what is sent along is missed first.
      if (body.code !== "input.invalid" || (value === nobody && method !== "get")) continue;
      const at = field.replace(/^(params|query)\./, "").replace(".*", "");
      expect(tellsField(body.detail.fields, at), said).toBe(true);
    }
  });

  it("refuses a time that ends before it begins", async () => {
    for (const path of ["history", "history/export", "timeline", "incidents"]) {
      const query = `from=5000&to=4000${path === "history/export" ? "&format=csv" : ""}`;
      const address = `/api/v1/clusters/${scene.known.clusterId}/${path}?${query}`;
      const { status, body } = await scene.tested.call("GET", address, scene.cookie);
      expect([path, status, body.detail?.fields]).toEqual([path, 422, { to: "time.backwards" }]);
    }
  });

  it("refuses every bad value of a simulation, a validation and an address check", async () => {
    const { clusterId, free } = scene.known;
    const notThere = [...notNodes, MISSING];
    const simulate = (change: Record<string, unknown>, bad: Bad) =>
      refusesAll(
        `/api/v1/clusters/${clusterId}/simulations`,
        tries(change, { type: notChoices, ...bad }),
        ({ sent }) => ({ change: sent }),
        "change.",
      );
    const groups = [...notIds, MISSING, "Nowhere", "Server"];
    await simulate({ type: "group.move", group: "Web", node: "alpha" }, { group: groups, node: notThere });
    await simulate(
      { type: "group.move-promoted", group: "Web", node: "alpha" },
      { group: groups, node: notThere },
    );
    await simulate({ type: "node.down", node: "alpha" }, { node: notThere });
    await simulate({ type: "node.drain", node: "alpha" }, { node: notThere });
    const resources = [...notIds, MISSING, "Nowhere"];
    await simulate(
      { type: "resource.fail", resource: "Server", node: "alpha" },
      { resource: resources, node: notThere },
    );
    await simulate(
      { type: "failures", nodes: ["alpha"], resources: [{ resource: "Server", node: "alpha" }] },
      {
        nodes: [...notLists, MISSING],
        "nodes.*": notNodes,
        resources: [...notLists, MISSING],
        "resources.*.resource": resources,
        "resources.*.node": notThere,
      },
    );
    await refusesAll(
      `/api/v1/clusters/${clusterId}/resource-validations`,
      tries(
        { type: "ocf:pacemaker:Dummy", parameters: { state: "/run/x" } },
        {
          type: [...notTypes, MISSING],
          parameters: [...notRecords, MISSING],
          "parameters.{key}": notParameterNames,
          "parameters.*": notTexts,
        },
      ),
    );
    await refusesAll(
      "/api/v1/drafts/address-checks",
      tries(
        { adapters: { [free[0] ?? ""]: "eth0" }, address: "192.0.2.1" },
        {
          adapters: [...notRecords, MISSING, {}],
          "adapters.{key}": ["x", "../x", nobody],
          "adapters.*": notAdapters,
          address: [...notAddresses, MISSING],
        },
      ),
    );
    await refusesAll(
      `/api/v1/clusters/${clusterId}/previews`,
      tries({ revision: 1 }, { revision: [...notWholeNumbers(1, 2_147_483_647), 77] }),
    );
  });

  it("refuses every bad value of a join token", () =>
    refusesAll(
      "/api/v1/join-tokens",
      tries(
        { validMinutes: 15, uses: 1, clusterId: scene.known.clusterId },
        {
          validMinutes: notWholeNumbers(1, 7 * 24 * 60),
          uses: notWholeNumbers(1, JOIN_USES_MAX),
          clusterId: notNull([...notUuids, nobody]),
        },
      ),
    ));

  it("refuses every bad value of a drill, whatever fails in it, also when it is scheduled or asked about", async () => {
    const { clusterId } = scene.known;
    const group = [...notIds, MISSING, "Nowhere"];
    const failures: [Record<string, unknown>, Bad][] = [
      [
        { kind: "move", group: "Web", node: "alpha" },
        { group, node: [...notNodes, MISSING] },
      ],
      [{ kind: "service-killed", resource: "Server" }, { resource: [...group, "Web"] }],
      [
        { kind: "service-hung", resource: "Server", seconds: 5 },
        { resource: [...group, "Web"], seconds: [...notWholeNumbers(5, 300), MISSING] },
      ],
      [
        { kind: "cable-pulled", node: "alpha", network: "Private", seconds: 5 },
        { node: [...notNodes, MISSING], network: [...notNames, MISSING, "Nowhere"] },
      ],
      [{ kind: "node-crash", node: "alpha" }, { node: [...notNodes, MISSING] }],
      [{ kind: "clock-changed", node: "alpha" }, { node: [...notNodes, MISSING] }],
      [{ kind: "console-off", seconds: 5 }, { seconds: [...notWholeNumbers(5, 300), MISSING] }],
    ];
    for (const [failure, bad] of failures)
      await refusesAll(
        `/api/v1/clusters/${clusterId}/drill-checks`,
        tries(failure, bad),
        ({ sent }) => ({ plan: { ...triedDrill, failure: sent } }),
        "plan.failure.",
      );
    await refusesAll(
      `/api/v1/clusters/${clusterId}/drill-schedules`,
      tries(
        { plan: triedDrill, at: Date.now() + 60_000, every: "day", confirmName: "alpha" },
        {
          at: [...notWholeNumbers(0, 253_402_300_799_999), MISSING, 1],
          every: [...notChoices, MISSING],
          confirmName: ["", "beta", MISSING],
          "plan.failure.node": notNodes,
        },
      ),
    );
  });
});
