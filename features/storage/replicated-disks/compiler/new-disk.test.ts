import { describe, expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withoutResource } from "@/compiler/editing/deletion";
import { drbdFile } from "@/features/storage/replicated-disks/compiler/drbd-file";
import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { drbdNameOf } from "@/features/storage/replicated-disks/model/drbd-resources";
import { mountPointSchema } from "@/protocol/disk-paths";
import { sampleDefinition } from "@/server/clusters/sample-reports";

describe("a new replicated disk", () => {
  const disk = { group: "Data", minor: 3, mountPoint: "/srv/data" };
  const definition = withReplicatedDisk(sampleDefinition, disk);

  it("is mounted by a group on the node whose copy is in use", () => {
    const made = groupsOf(definition).filter(({ name }) => name.startsWith("Data"));
    expect(made.map(({ name, kind }) => [name, kind])).toEqual([
      ["Data", "group"],
      ["Data-Copies", "promotable"],
    ]);
    expect(drbdNameOf(definition, "Data-Copy")).toBe("Data");
    const { configuration } = compile(definition, "masked");
    expect(configuration).toMatch(
      /rsc="Data" with-rsc="Data-Copies" with-rsc-role="Promoted" score="INFINITY"/,
    );
    expect(configuration).toMatch(
      /first="Data-Copies" first-action="promote" then="Data" then-action="start"/,
    );
    expect(configuration).toContain('value="/dev/drbd3"');
  });

  it("leaves everything else as it was", () => {
    const others = groupsOf(definition).filter(({ name }) => !name.startsWith("Data"));
    expect(others).toEqual(groupsOf(sampleDefinition));
  });

  it("is deleted without a trace", () => {
    const deleted = ["Data", "Data-Copies"].reduce(withoutResource, definition);
    expect(compile(deleted, "masked")).toEqual(compile(sampleDefinition, "masked"));
  });
});

it("DRBD's configuration has both copies with their addresses, of either kind", () => {
  const file = drbdFile("Data", 3, 7790, [
    { hostname: "alpha", device: "/dev/disk/by-id/wwn-0x1", address: "192.0.2.11" },
    { hostname: "beta.example", device: "/dev/vg0/data", address: "2001:db8::12" },
  ]);
  expect(file).toContain(
    '  on alpha {\n    disk "/dev/disk/by-id/wwn-0x1";\n    address 192.0.2.11:7790;\n  }',
  );
  expect(file).toContain(
    '  on beta.example {\n    disk "/dev/vg0/data";\n    address ipv6 [2001:db8::12]:7790;\n  }',
  );
  expect(file).toContain("device /dev/drbd3 minor 3;");
});

const isMountPoint = (path: string) => mountPointSchema.safeParse(path).success;

it.each(["/srv/data", "/data", "/var/lib/postgresql", "/mnt/a-b_c.d", "/home/shop"])(
  "a disk can be mounted at %s",
  (path) => expect(isMountPoint(path)).toBe(true),
);

it.each(["/", "/etc", "/usr/local", "/var", "/var/lib", "/home"])("the system keeps its folder %s", (path) =>
  expect(isMountPoint(path)).toBe(false),
);

it.each(["", "srv", "/srv/../etc", "/srv/a b", "/srv/"])("%j is no plain path for a mount point", (path) =>
  expect(isMountPoint(path)).toBe(false),
);
