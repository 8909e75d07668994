import { expect, it } from "vitest";
import { chooseStream } from "@/agent/distribution/module-streams";

it("chooses the newest stream that is new enough, by its numbers", () => {
  expect(chooseStream(["9.6.22", "16.4", "15.8"], { version: "15", orNewer: true })).toBe("16");
  expect(chooseStream(["10.5.22"], { version: "10.11", orNewer: true })).toBeUndefined();
  expect(chooseStream(["10.11.6", "10.5.22"], { version: "10.11", orNewer: true })).toBe("10.11");
});

it("chooses exactly the version of another node", () => {
  expect(chooseStream(["16.4", "15.8"], { version: "15", orNewer: false })).toBe("15");
  expect(chooseStream(["16.4"], { version: "15", orNewer: false })).toBeUndefined();
});
