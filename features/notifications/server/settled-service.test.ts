import { expect, it } from "vitest";
import { settledService } from "@/features/notifications/server/settled-service";

it("a clone is back when its start has ended, not when it begins", () => {
  const serviceWhile = (state: string) => {
    const groups = { Site: { kind: "clone", state, since: 5, resources: ["Balancer"], nodes: ["alpha"] } };
    return settledService({ groups, resources: {}, nodes: { alpha: { state: "up" } } } as never, "Site");
  };
  expect(serviceWhile("pending").service).toBe("down");
  expect(serviceWhile("partially-online")).toEqual({ service: "serving", since: 5 });
});
