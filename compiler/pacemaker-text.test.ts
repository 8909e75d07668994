import { expect, it } from "vitest";
import { isCarriedWhole } from "@/compiler/pacemaker-text";

it.each(["", "web shop", "网店", 'a "b" <c> & d'])("carries %j", (text) => {
  expect(isCarriedWhole(text)).toBe(true);
});

it.each(['网店 "><script>', "é & è", "网店's", "a\tb", "two\nlines", "a\r"])("does not carry %j", (text) => {
  expect(isCarriedWhole(text)).toBe(false);
});
