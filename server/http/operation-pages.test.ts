import { randomUUID } from "node:crypto";
import { beforeAll, expect, it } from "vitest";
import { storedOperation } from "@/server/http/testing/stored-operation";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";

const scene = consoleWithOwner();
/** Oldest first; some at the same millisecond. */
const rows = Array.from({ length: 7 }, (_, i) =>
  storedOperation(new Date(1_700_000_000_000 + Math.floor(i / 3))),
);
const ids = rows.map(({ id }) => id);
beforeAll(async () => {
  await scene.prisma.operation.createMany({ data: rows });
});

const asked = (rest: string) => scene.asOwner("GET", `operations${rest}`);
const page = async (query: string): Promise<string[]> => {
  const { status, body } = await asked(query);
  expect(status).toBe(200);
  return body.map(({ id }: { id: string }) => id);
};

it("page after page lists every operation once, the newest first", async () => {
  const told: string[] = [];
  for (let last = ""; told.length < ids.length; last = `&before=${told.at(-1)}`) {
    const next = await page(`?limit=2${last}`);
    expect(next.length).toBeGreaterThan(0);
    told.push(...next);
  }
  expect(new Set(told)).toEqual(new Set(ids));
  expect(told).toHaveLength(ids.length);
  expect(told[0]).toBe(ids.at(-1));
  expect(told).toEqual(await page(""));
  expect(await page(`?before=${told.at(-1)}`)).toEqual([]);
});

it("an operation that is not there is no end of the list, and no page is without a bound", async () => {
  expect((await asked(`?before=${randomUUID()}`)).body.code).toBe("operation.unknown");
  for (const bad of ["?limit=0", "?limit=201", "?limit=x", "?before=1"])
    expect((await asked(bad)).status).toBe(400);
});

it("one that was stored in another form is this console's fault and not the request's", async () => {
  const data = storedOperation(new Date(1_600_000_000_000), { steps: "none" });
  await scene.prisma.operation.create({ data });
  const { status, body } = await asked(`/${data.id}`);
  expect([status, body.code]).toEqual([500, "internal.unexpected"]);
});
