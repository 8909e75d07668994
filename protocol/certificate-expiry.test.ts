import { expect, it } from "vitest";
import { certificateExpiry } from "@/protocol/certificate-expiry";

it.each([
  ["Jan  1", "2030-06-15", null],
  ["Jan  1", "2030-06-17", "expires"],
  ["Jan  1", "2030-07-01", "expired"],
  ["Jun 24", "2030-06-28", null],
  ["Jun 24", "2030-06-30", "expires"],
])("a certificate from %s to June 30 is judged on %s as %s", (from, today, state) => {
  const validity = { validFrom: `${from} 12:00:00 2030 GMT`, validTo: "Jun 30 12:00:00 2030 GMT" };
  expect(certificateExpiry(validity, Date.parse(today))).toEqual(state && { state, date: "2030-06-30" });
});
