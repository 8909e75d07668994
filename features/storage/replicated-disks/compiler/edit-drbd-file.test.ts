import { expect, it } from "vitest";
import { drbdFile, MADE_HERE } from "@/features/storage/replicated-disks/compiler/drbd-file";
import {
  defaultSettings,
  deviceIn,
  hasOwnBuffers,
  layoutIn,
  newDiskSettings,
  optionsToApply,
  settingsIn,
  withCopies,
  withDevice,
  withSettings,
} from "@/features/storage/replicated-disks/compiler/edit-drbd-file";

const file = drbdFile("Data", 0, 7789, [
  { hostname: "db-10", device: "/dev/sdb", address: "10.0.0.1" },
  { hostname: "db-1", device: "/dev/sdb", address: "10.0.0.2" },
]);
const memory = { bytes: 2 ** 33, pageBytes: 4096 };
const settings = { mode: "asynchronous", copyLimitMib: 3, compareEveryDays: 7 } as const;

it("a file without settings has DRBD's defaults", () => {
  expect(settingsIn(file)).toEqual(defaultSettings);
});

it("settings are read as they were written, and leave nothing behind when they are changed back", () => {
  const changed = withSettings(file, settings, memory);
  expect(settingsIn(changed)).toEqual(settings);
  expect(changed.startsWith(MADE_HERE)).toBe(true);
  expect(withSettings(changed, defaultSettings, memory)).toBe(withSettings(file, defaultSettings, memory));
});

it("an administrator's lines stay, and own buffer sizes are noticed", () => {
  const edited = file.replace("  net {", "  net {\n    sndbuf-size 10M;");
  expect(withSettings(edited, settings, memory)).toContain("sndbuf-size 10M;");
  expect([file, edited].map(hasOwnBuffers)).toEqual([false, true]);
});

it("only the named node gets the new disk", () => {
  const changed = withDevice(file, "db-1", "/dev/sdc");
  expect(["db-10", "db-1", "db.1"].map((host) => deviceIn(changed, host))).toEqual([
    "/dev/sdb",
    "/dev/sdc",
    null,
  ]);
});

it("another host takes the place of a former one, and an administrator's lines stay", () => {
  const alpha = { hostname: "alpha", device: "/dev/sdb", address: "192.0.2.1" };
  const former = { hostname: "beta", device: "/dev/sdc", address: "192.0.2.2" };
  const copies = [
    { ...alpha, address: "2001:db8::1" },
    { hostname: "gamma.example", device: "/dev/vg/data", address: "2001:db8::3" },
  ];
  const changed = withCopies(`${drbdFile("Data", 3, 7790, [alpha, former])}# mine\n`, copies);
  expect(changed).toBe(`${drbdFile("Data", 3, 7790, copies)}# mine\n`);
  expect(layoutIn(changed)).toEqual({ minor: 3, port: 7790, copies });
});

const fast = newDiskSettings(8);

it("fast resync is read back, and switching it off restores the file and DRBD's defaults", () => {
  const before = withSettings(file, defaultSettings, memory);
  const after = withSettings(before, fast, memory);
  expect(settingsIn(after)).toEqual(fast);
  expect(hasOwnBuffers(after)).toBe(false);
  expect(withSettings(after, defaultSettings, memory)).toBe(before);
  expect(optionsToApply(before, after)).toContainEqual(["net", "max-buffers", "32000"]);
  expect(optionsToApply(after, before)).toContainEqual(["net", "max-buffers", "2048"]);
  expect(optionsToApply(before, before).flat()).not.toContain("max-buffers");
});

it.each([
  { copyLimitMib: 3, gib: 64, pageBytes: 4096, buffers: 2048 },
  { copyLimitMib: 4096, gib: 64, pageBytes: 4096, buffers: 32_000 },
  { copyLimitMib: 500, gib: 0.5, pageBytes: 4096, buffers: 8192 },
  { copyLimitMib: 500, gib: 8, pageBytes: 65_536, buffers: 8192 },
])(
  "$copyLimitMib MiB/s get $buffers buffers of $pageBytes bytes on a node with $gib GiB",
  ({ copyLimitMib, gib, pageBytes, buffers }) => {
    const changed = withSettings(file, { ...fast, copyLimitMib }, { bytes: gib * 2 ** 30, pageBytes });
    expect(changed).toContain(`max-buffers ${buffers};`);
  },
);

it("an administrator's number of buffers stays, with fast resync and without", () => {
  const on = withSettings(file.replace("  net {", "  net { max-buffers 8000;"), fast, memory);
  for (const text of [on, withSettings(on, defaultSettings, memory)])
    expect(text.match(/^[^#\n]*max-buffers.*/gm)).toEqual([expect.stringContaining("8000;")]);
});
