import { expect, it } from "vitest";
import { Rollback } from "@/server/operations/engine/rollback";
import { failure } from "@/server/operations/testing/operation-scene";

const refused = failure("cib.changed", "Changed meanwhile.");
const lost = (node: string) => () => Promise.reject(failure("agent.lost", `${node} was lost.`));

it("undoes everything in reverse order, and answers the error of the change", async () => {
  const undone: string[] = [];
  const rollback = new Rollback();
  for (const part of ["links", "time", "disk"]) rollback.add(async () => undone.push(part));
  expect(await rollback.after(refused)).toBe(refused);
  expect(undone).toEqual(["disk", "time", "links"]);
});

it("undoes the rest when one part cannot be undone, and says which one", async () => {
  const undone: string[] = [];
  const rollback = new Rollback();
  rollback.add(async () => undone.push("links"));
  rollback.add(lost("The agent"));
  expect(await rollback.after(refused)).toMatchObject({
    problem: { code: "cib.changed", detail: { text: "Not rolled back: The agent was lost." } },
  });
  expect(undone).toEqual(["links"]);
});

it("as a part of a larger rollback, undoes everything and names each failure", async () => {
  const undone: string[] = [];
  const inner = new Rollback();
  inner.add(async () => undone.push("links"));
  inner.add(lost("alpha"));
  inner.add(lost("bravo"));
  const outer = new Rollback();
  outer.add(async () => undone.push("disk"));
  outer.add(() => inner.run());
  expect(await outer.after(refused)).toMatchObject({
    problem: { detail: { text: "Not rolled back: bravo was lost.\nNot rolled back: alpha was lost." } },
  });
  expect(undone).toEqual(["links", "disk"]);
});
