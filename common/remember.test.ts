import { expect, test, vi } from "vitest";
import { perObject, remember } from "@/common/remember";

test("the same two objects are worked on once, and an error is not remembered", () => {
  const asked: string[] = [];
  const join = remember((a: { text: string }, b: { text: string }) => {
    asked.push(a.text + b.text);
    if (b.text === "") throw new Error("nothing");
    return { text: a.text + b.text };
  });
  const [a, b, empty] = [{ text: "a" }, { text: "b" }, { text: "" }];
  expect(join(a, b)).toBe(join(a, b));
  expect(join(b, a)).toEqual({ text: "ba" });
  expect(asked).toEqual(["ab", "ba"]);
  expect(() => join(a, empty)).toThrow("nothing");
  expect(() => join(a, empty)).toThrow("nothing");
  expect(join({ text: "a" }, b)).toEqual({ text: "ab" });
  expect(asked).toEqual(["ab", "ba", "a", "a", "ab"]);
});

test("a result is cached per object, also if it is null", () => {
  const make = vi.fn((_: object) => null);
  const cached = perObject(make);
  const key = {};
  expect([cached(key), cached(key), cached({})]).toEqual([null, null, null]);
  expect(make).toHaveBeenCalledTimes(2);
});
