import { expect, it } from "vitest";
import { largeRecord } from "@/protocol/large-record";

it("a large record is an ordinary object, also with a member named __proto__", () => {
  const entries = [["b", 1] as const, ["__proto__", { polluted: true }] as const, ["a", 2] as const];
  const record = largeRecord<unknown>(entries);
  expect(Object.entries(record)).toEqual(entries);
  expect(Object.getPrototypeOf(record)).toBe(Object.prototype);
});
