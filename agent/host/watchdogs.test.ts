import { expect, it } from "vitest";
import { readWatchdogs } from "@/agent/host/watchdogs";
import { temporaryFolder, writeFiles } from "@/agent/testing/files";

/** As a kernel shows them beneath a root: name → what is in its folder of /sys/class/watchdog. */
function kernel(
  found: Record<string, Record<string, string>>,
  more: string[] = [],
  files: Record<string, string> = {},
) {
  const folder = temporaryFolder(files);
  for (const [name, shown] of Object.entries(found))
    writeFiles(`${folder}/sys/class/watchdog/${name}`, { uevent: "", ...shown });
  for (const path of more) writeFiles(folder, { [path]: "" });
  return readWatchdogs(folder);
}

it("a watchdog in hardware comes before the kernel's own", async () => {
  const found = { watchdog0: { identity: "Software Watchdog\n" }, watchdog1: { identity: "iTCO_wdt\n" } };
  expect(await kernel(found, ["dev/watchdog0", "dev/watchdog1"])).toEqual([
    { device: "/dev/watchdog1", identity: "iTCO_wdt", software: false, unstoppable: false },
    { device: "/dev/watchdog0", identity: "Software Watchdog", software: true, unstoppable: false },
  ]);
});

it("where a kernel does not show their names, the one without hardware is its own", async () => {
  const more = ["dev/watchdog0", "dev/watchdog1", "sys/module/softdog/refcnt"];
  expect(await kernel({ watchdog0: {}, watchdog1: { device: "" } }, more)).toEqual([
    { device: "/dev/watchdog1", identity: "", software: false, unstoppable: false },
    { device: "/dev/watchdog0", identity: "softdog", software: true, unstoppable: false },
  ]);
});

it("one that cannot be stopped is reported", async () => {
  const found = {
    watchdog0: { identity: "iTCO_wdt\n", nowayout: "1\n" },
    watchdog1: { identity: "w83\n", nowayout: "0\n" },
  };
  const told = await kernel(found, ["dev/watchdog0", "dev/watchdog1"]);
  expect(told.map(({ unstoppable }) => unstoppable)).toEqual([true, false]);
});

it("what a container sees of its machine's, without the device, is none", async () => {
  expect(await kernel({ watchdog0: { identity: "iTCO_wdt\n" } })).toEqual([]);
});

it("a kernel without any has none", async () => {
  expect(await kernel({})).toEqual([]);
});

const both = { watchdog0: { identity: "iTCO_wdt\n" }, watchdog1: { identity: "Software Watchdog\n" } };

it.each([
  ["the TCO timer of a virtual machine", { "proc/cpuinfo": "flags\t\t: fpu hypervisor sse\n" }],
  ["a device that failed its test", { "var/lib/understudy/watchdog-tests.json": '{"iTCO_wdt":"failed"}' }],
])("%s counts as no watchdog", async (_, files) => {
  expect(await kernel(both, ["dev/watchdog0", "dev/watchdog1"], files)).toMatchObject([{ software: true }]);
});

it("a management board's watchdog comes first, although the kernel does not list it", async () => {
  const files = { "sys/module/ipmi_watchdog/parameters/action": "reset" };
  const found = await kernel({ watchdog1: both.watchdog1 }, ["dev/watchdog", "dev/watchdog1"], files);
  expect(found.map(({ device }) => device)).toEqual(["/dev/watchdog", "/dev/watchdog1"]);
});
