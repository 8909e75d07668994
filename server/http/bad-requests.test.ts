import { randomUUID } from "node:crypto";
import { describe, expect, it, vi } from "vitest";
import { badEdits } from "@/compiler/editing/testing/bad-edits";
import { phrases as zh } from "@/components/i18n/zh/phrases/all";
import { featureBadEdits } from "@/features/testing";
import { editSchema } from "@/protocol/edit";
import { operationRequestSchema } from "@/protocol/operation";
import { phrases as en } from "@/protocol/phrases/all";
import { tries } from "@/protocol/testing/bad-values";
import { schemaFields } from "@/protocol/testing/schema-fields";
import { consoleWithoutAgents } from "@/server/http/testing/console-without-agents";
import { badRequests, triedPlan } from "@/server/testing/bad-requests";
import { eventually } from "@/server/testing/console-under-test";

const none = { clusterId: "", members: [], free: [] };
const operationTypes = operationRequestSchema.options.map((schema) => schema.shape.type.value);
const allBadEdits: typeof badEdits = { ...badEdits, ...featureBadEdits };
const editTypes = editSchema.options.map((schema) => schema.shape.type.value);

describe("bad values sent to the API", { timeout: 120_000 }, () => {
  const scene = consoleWithoutAgents([en, zh]);
  const { refusesAll, asOwner, read } = scene;

  it("there is a table for every operation, with every field of its schema", () => {
    const tables = badRequests(none);
    expect(Object.keys(tables).sort()).toEqual([...operationTypes].sort());
    for (const schema of operationRequestSchema.options) {
      const type = schema.shape.type.value;
      // Edits and cures have a table for each kind.
      const fields = schemaFields(schema).filter((field) => !/^(edits\.\*|cures\.\*\.cure\.)/.test(field));
      expect(Object.keys(tables[type]?.bad ?? {}).sort(), type).toEqual([...new Set(fields)].sort());
    }
  });

  it.each(operationTypes)("refuses every bad value of the operation %s", async (type) => {
    const { good, bad } = badRequests(scene.known)[type] ?? { good: {}, bad: {} };
    const own = (field: string) => (field === "id" ? {} : { id: randomUUID() });
    await refusesAll("/api/v1/operations", tries(good, bad), ({ sent, field }) => ({
      ...sent,
      ...own(field),
    }));
  });

  it.each(editTypes)("refuses every bad value of the edit %s, asked for and previewed", async (type) => {
    const { good = {}, bad = {} } = allBadEdits[type] ?? {};
    const all = tries({ type, ...good }, bad).filter(({ by }) => by === undefined);
    const { clusterId } = scene.known;
    const change = { type: "configuration.change", clusterId, expectedRevision: 1 };
    await refusesAll(
      "/api/v1/operations",
      all,
      ({ sent }) => ({ ...change, id: randomUUID(), edits: [sent] }),
      "edits.0.",
    );
    await refusesAll(
      `/api/v1/clusters/${clusterId}/previews`,
      all,
      ({ sent }) => ({ edits: [sent] }),
      "edits.0.",
    );
  });

  it("refuses every bad value of a plan that is to be compiled", async () => {
    const { good, bad } = triedPlan(scene.known);
    await refusesAll("/api/v1/drafts/compiled", tries(good, bad), ({ sent }) => ({ plan: sent }), "plan.");
  });

  /** Must be the last test, because these requests are accepted. It shows that only the bad values were refused. */
  it("takes the same requests with good values", async () => {
    const compiled = { plan: triedPlan(scene.known).good };
    expect((await asOwner("POST", "drafts/compiled", compiled)).status).toBe(200);
    // No agent is connected. Each operation would wait for seconds for one to report.
    vi.spyOn(scene.tested.parts.clusters, "state").mockReturnValue(null);
    for (const [type, { good }] of Object.entries(badRequests(scene.known))) {
      if (type === "cluster.release") continue; // it would leave nothing for the last one
      const sent = { ...good, id: randomUUID() };
      // What an operation held is free a moment after its end was told.
      const { status, body } = await eventually(`${type} is not held up`, async () => {
        const answer = await asOwner("POST", "operations", sent);
        return answer.status === 409 ? null : answer;
      });
      expect([type, status, body.code ?? ""]).toEqual([type, 200, ""]);
      const hasEnded = async () =>
        ["succeeded", "failed", "unknown"].includes((await read(`operations/${sent.id}`)).state);
      await eventually(`the end of ${type}`, hasEnded, 60);
    }
  }, 120_000);
});
