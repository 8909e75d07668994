import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import { requireSafe } from "@/compiler/safety/check-safety";
import { withFolder } from "@/features/storage/synced-folders/compiler/folders";
import { folderSettingsSchema } from "@/features/storage/synced-folders/protocol";
import { type Definition, resourceDefinitionSchema } from "@/protocol/definition";
import { sampleDefinition } from "@/server/clusters/sample-reports";

const folder = (definition: Definition, directory = "/srv/web", resource = "Sync") =>
  withFolder(definition, {
    id: randomUUID(),
    settings: folderSettingsSchema.parse({ directory }),
    resource,
    group: "Web",
  });
const mount = (definition: Definition, directory: string) =>
  withMember(
    definition,
    "Web",
    resourceDefinitionSchema.parse({
      name: "Share",
      type: "ocf:heartbeat:Filesystem",
      parameters: { device: "nas:/web", fstype: "nfs", directory },
    }),
  );
const synchronised = folder(sampleDefinition);

it.each(["/srv", "/srv/web/", "/srv/web/uploads", "/srv//other/../web"])(
  "refuses a mount at %s and a folder /srv/web, whichever comes first (L1)",
  (path) => {
    const mounted = mount(sampleDefinition, path);
    expect(() => requireSafe(synchronised, mount(synchronised, path))).toThrow("overlaps the synchronised");
    expect(() => requireSafe(mounted, folder(mounted))).toThrow("overlaps the synchronised");
  },
);

it("refuses a folder within another, also from an import", () => {
  expect(() => requireSafe(synchronised, folder(synchronised, "/srv/web/a", "Inner"))).toThrow("overlap");
});

it("accepts a mount beside the folder, and other changes where an overlap exists already", () => {
  const overlapping = mount(synchronised, "/srv");
  expect(() => requireSafe(synchronised, mount(synchronised, "/srv/web2"))).not.toThrow();
  expect(() => requireSafe(overlapping, folder(overlapping, "/opt/app", "Other"))).not.toThrow();
});
