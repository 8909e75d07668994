import { expect, it } from "vitest";
import { remoteSiteOperations } from "@/features/storage/remote-site/server/remote-site-operations";
import { toProblem } from "@/protocol/problem";

/** The refusal of a switch to the site `near`, while `far` requires a second person. `near` does so only if it has emergencies. */
function refusalOf(
  role: string,
  farDisk: string,
  force: boolean,
  emergencies: Record<string, string[]> = {},
) {
  const site = (name: string, peerClusterId: string, state: string) => ({
    name,
    approval: name === "far" || name in emergencies,
    emergencies: emergencies[name] ?? [],
    remoteLinks: [{ id: "link", resource: "Files", role, peerClusterId }],
    resources: { Files: { state } },
  });
  const clusters = { near: site("near", "far", "online"), far: site("far", "near", farDisk) };
  const { check } = remoteSiteOperations({ live: { current: { clusters } } } as never)["remote-site.switch"];
  try {
    void check?.({ clusterId: "near", resource: "Files", force } as never, {} as never, {} as never);
    return null;
  } catch (thrown) {
    return toProblem(thrown).code;
  }
}

it.each([
  ["a planned switch", "standby", "online", false],
  ["the choice of a site that has returned as active", "active", "online", true],
  ["that choice while the other site's disk is offline", "active", "offline", true],
  ["the choice of a standby while the other site has its disk", "standby", "online", true],
  ["that choice while the other site is in maintenance", "standby", "unmanaged", true],
])("%s needs the approval that the other site requires (L1)", (_, role, farDisk, force) => {
  expect(refusalOf(role, farDisk, force)).toBe("site.needs-approval");
});

it("taking over from a lost site does not wait for its approval", () => {
  expect(refusalOf("standby", "unknown", true)).toBeNull();
});

it("an emergency of one site stops the other only if it is an emergency there too", () => {
  const near = ["take-over-site"];
  expect(refusalOf("active", "online", true, { near })).toBe("site.no-emergency");
  expect(refusalOf("active", "online", true, { near, far: near })).toBeNull();
  expect(refusalOf("active", "online", true, { far: near })).toBe("site.needs-approval");
  expect(refusalOf("standby", "online", false, { near })).toBeNull();
  expect(refusalOf("standby", "unknown", true, { near })).toBeNull();
});
