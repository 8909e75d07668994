import { expect, it } from "vitest";
import { en } from "@/components/i18n/en/messages";
import { isSectionCode } from "@/components/operation/step-sections";
import { phrases } from "@/protocol/phrases/all";

it("every section of an operation has a heading", () => {
  const headings = Object.keys(en.operation.section).map((name) => `section.${name}`);
  expect(headings.sort()).toEqual(Object.keys(phrases).filter(isSectionCode).sort());
});
