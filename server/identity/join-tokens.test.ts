import { expect, it } from "vitest";
import { joinLine } from "@/server/identity/join-tokens";

it("limits how long a join line waits for a blocked port", () => {
  expect(joinLine({ host: "192.0.2.1", port: 3443 }, "pin", "token")).toMatch(
    /^\{ curl [^|]*--connect-timeout 15 /,
  );
});
