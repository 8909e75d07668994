import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { compile } from "@/compiler/compile";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { clusterPlanSchema } from "@/protocol/cluster-plan";
import { ProblemError } from "@/protocol/problem";
import { bundleConsole } from "@/server/build/bundles";
import { builtWorker } from "@/server/built-worker";
import { cibComparer, compareHere } from "@/server/clusters/compare-cib";

const plan = JSON.parse(await readFile("compiler/golden/two-nodes.json", "utf8"));
const definition = definitionOfPlan(clusterPlanSchema.parse(plan));
const secrets = { Power: { password: "s3cret" } };
const small = `<cib>${compile(definition, secrets).configuration}<status/></cib>`;
const added = Array.from(
  { length: 2000 },
  (_, index) => `<primitive id="r${index}" class="ocf" provider="heartbeat" type="Dummy"/>`,
);
const large = { definition, secrets, xml: small.replace("<resources>", `<resources>${added.join("")}`) };

let worker: URL | null;
beforeAll(async () => {
  const programs = await mkdtemp(join(tmpdir(), "understudy-programs-"));
  await bundleConsole(programs);
  worker = builtWorker(join(programs, "drift"));
  await rm(programs, { recursive: true });
  expect(worker).not.toBeNull();
}, 120_000);

test("the built thread finds the same differences in a large CIB, and counts those that it does not show", async () => {
  const found = await cibComparer(worker)(large);
  expect(found).toEqual(compareHere(large));
  expect([found.count, found.changes.length]).toEqual([2000, 200]);
}, 60_000);

test("a large CIB that cannot be read fails its own comparison, and not the next one", async () => {
  const compare = cibComparer(worker);
  const [broken, whole] = [compare({ ...large, xml: large.xml.replace("</cib>", "") }), compare(large)];
  const error = await broken.catch((thrown) => thrown);
  expect(error).toBeInstanceOf(ProblemError);
  expect(error.stack.length + JSON.stringify(error).length).toBeLessThan(5000);
  expect((await whole).count).toBe(2000);
}, 60_000);

test("only a large CIB starts a thread", async () => {
  const compare = cibComparer(new URL("data:text/javascript,throw new Error('started')"));
  expect((await compare({ definition, secrets, xml: small })).count).toBe(0);
  await expect(compare(large)).rejects.toThrow("started");
}, 60_000);
