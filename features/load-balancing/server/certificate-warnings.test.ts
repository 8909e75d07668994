import { expect, it } from "vitest";
import { certificateWarnings } from "@/features/load-balancing/server/certificate-warnings";

const until = (year: number) => ({
  certificates: [
    {
      path: "/etc/ssl/shop.pem",
      fingerprint: String(year),
      validFrom: "Jan  1 00:00:00 2020 GMT",
      validTo: `Mar  1 00:00:00 ${year} GMT`,
    },
  ],
});
const warningsFor = (found: Record<string, Partial<ReturnType<typeof until>>>) =>
  certificateWarnings(new Map(Object.entries(found)), Date.parse("2030-01-01"));

it("a server that missed a renewal is named with the date", () => {
  expect(warningsFor({ alpha: until(2031), bravo: until(2029) })).toMatchObject([
    { code: "farm.certificate-expired", params: { node: "bravo", date: "2029-03-01" } },
    { code: "farm.certificate-differs", params: { node: "bravo", other: "alpha" } },
  ]);
});

it("equal valid certificates raise no warning, also beside an agent that reports none", () => {
  expect(warningsFor({ alpha: {}, bravo: until(2031), charlie: until(2031) })).toEqual([]);
});
