import { expect, test } from "vitest";
import { exampleCluster as example } from "@/components/console/testing/example-state";
import { type DataItem, dataItemsOf, spaceOf } from "@/components/data-sets/data-items";
import type { Application } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";

function itemsOf(dataSets: object[], otherMounts: string[] = []) {
  const resources = Object.fromEntries(
    ["a", "b"].map((name) => [name, { parameters: { directory: `/srv/${name}` } }]),
  );
  const cluster = { ...example, resources } as unknown as ClusterState;
  return dataItemsOf(cluster, { dataSets, otherMounts } as Application, {}).map(
    ({ kind, directory }) => `${kind} ${directory}`,
  );
}

test("a replicated disk with its mount and its remote site is one item", () => {
  const disk = { kind: "replicated-disk", resource: "copy", places: "nodes", mounts: ["a"] };
  expect(itemsOf([disk, { kind: "remote-site", resource: "a", places: "sites" }])).toEqual([
    "replicated-disk /srv/a",
  ]);
});

test("each file system of a volume group is an item, and so is a device that no feature knows", () => {
  const volumes = { kind: "shared-disk", resource: "volumes", places: "nodes", mounts: ["a", "b"] };
  expect(itemsOf([volumes])).toEqual(["shared-disk /srv/a", "shared-disk /srv/b"]);
  expect(itemsOf([], ["a"])).toEqual(["disk /srv/a"]);
});

test("a folder is on the innermost file system, and a disk only on its own", () => {
  const fileSystems = ["/", "/srv", "/srv/da"].map((mountPoint) => ({ mountPoint, size: 2, free: 1 }));
  const at = (directory: string, mount: string | null) =>
    spaceOf({ directory, mount } as DataItem, fileSystems)?.mountPoint;
  expect(at("/srv/data", null)).toBe("/srv");
  expect(at("/var/www", null)).toBe("/");
  expect(at("/srv/data", "files")).toBeUndefined();
  expect(at("/srv/da/", "files")).toBe("/srv/da");
});
