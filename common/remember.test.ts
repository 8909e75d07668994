import { expect, test } from "vitest";
import { remember } from "@/common/remember";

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
