import { expect, it } from "vitest";
import { withOnline } from "@/compiler/editing/edit-groups";
import { withPossibleOwners } from "@/compiler/editing/possible-owners";
import { withFolder } from "@/features/storage/synced-folders/compiler/folders";
import { folderSettingsSchema } from "@/features/storage/synced-folders/protocol";
import { staysOnItsNode } from "@/features/storage/synced-folders/server/serving-node";
import type { Definition } from "@/protocol/definition";
import { nothing, stateWhen } from "@/server/attention/testing/changed-reports";
import { sampleDefinition as before } from "@/server/clusters/sample-reports";

const settings = folderSettingsSchema.parse({ directory: "/srv/web" });
const restored = withFolder(before, {
  id: crypto.randomUUID(),
  settings,
  resource: "Web-Sync",
  group: "Web",
});
const stays = (after: Definition) => staysOnItsNode("Web", { before, after }, stateWhen(nothing));

it("a running group is the source of a folder that comes back", () => expect(stays(restored)).toBe(true));

it("it is not if the same change takes it offline, or can move it (L7)", () => {
  expect(stays(withOnline(restored, "Web", false))).toBe(false);
  expect(stays(withPossibleOwners(restored, "Web", ["alpha"]))).toBe(false);
});
