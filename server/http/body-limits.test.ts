import { describe, expect, it } from "vitest";
import { z } from "zod";
import { api } from "@/protocol/api";
import { bodyLimits } from "@/server/http/read-json";
import { consoleWithCluster } from "@/server/identity/testing/console-with-people";

const withBody = Object.entries(api).filter(([, { method }]) => method === "post" || method === "put");

it("no schema of a request promises a longer list than a body may have", () => {
  const maxima = withBody.flatMap(([name, { body }]) => {
    const schema = JSON.stringify(z.toJSONSchema(body, { io: "input", unrepresentable: "any" }));
    return [...schema.matchAll(/"maxItems":(\d+)/g)].map(([, max]) => ({ name, max: Number(max) }));
  });
  expect(maxima.length).toBeGreaterThan(50);
  expect(maxima.filter(({ max }) => max > bodyLimits.entries)).toEqual([]);
});

describe("a body", { timeout: 120_000 }, () => {
  const scene = consoleWithCluster();
  const list = (length: number, value: unknown = {}) => Array.from({ length }, () => value);
  const tooComplex = {
    "a long list": list(bodyLimits.entries + 1),
    "a large record": Object.fromEntries(list(bodyLimits.entries + 1).entries()),
    "many short lists": list(200, list(200)),
    "deep nesting": JSON.parse(`${"[".repeat(1000)}${"]".repeat(1000)}`),
  };

  it.each(Object.entries(tooComplex))(
    "with %s is refused by every endpoint, before its schema",
    async (_, value) => {
      const known: Record<string, string> = { id: scene.clusterId };
      for (const [name, { method, path }] of withBody) {
        const address = path.replace(/\{(\w+)\}/g, (_, part) => known[part] ?? "alpha");
        const { body } = await scene.tested.call(method.toUpperCase(), address, scene.owner, { value });
        // A path that names nothing is refused even earlier.
        if (body.code === "input.invalid" && /\{(?!id)/.test(path)) continue;
        expect(body.code, name).toBe("input.too-complex");
      }
    },
  );

  it("of an operation is not checked for a person who may not request it", async () => {
    const { cookie: viewer } = await scene.person();
    const request = { type: "group.create", clusterId: scene.clusterId, group: { resources: list(1000) } };
    const ask = async (as: string) => (await scene.call(as, "POST", "operations", request)).body;
    expect((await ask(viewer)).code).toBe("access.refused-cluster");
    expect(Object.keys((await ask(scene.owner)).detail.fields).length).toBeLessThanOrEqual(200);
  });
});
