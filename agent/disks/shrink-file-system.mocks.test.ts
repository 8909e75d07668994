import { randomBytes, randomUUID } from "node:crypto";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { runWithProgress } from "@/agent/disks/e2fs-progress";
import { readSuperblock } from "@/agent/disks/file-system";
import { shrinkFileSystem } from "@/agent/disks/shrink-file-system";
import { runCommand } from "@/agent/run-command";
import { temporaryFolder } from "@/agent/testing/files";

vi.mock("@/agent/disks/e2fs-progress", { spy: true });

const MIB = 1024 ** 2;
const content = randomBytes(MIB).toString("hex");
const uuid = randomUUID();
let device: string;
let folder: string;
let shown: number[];

const debugfs = async (request: string) =>
  (await runCommand("debugfs", ["-w", "-R", request, device])).stdout;
const shrink = (change: object = {}, signal = new AbortController().signal) =>
  shrinkFileSystem(
    { device, uuid, bytes: 12 * MIB, folder, bootId: "first", ...change },
    { signal, progress: ({ done }) => shown.push(done) },
  );

async function expectIntact(mib: number): Promise<void> {
  expect(await readSuperblock(device)).toMatchObject({ bytes: mib * MIB, isClean: true });
  await runCommand("e2fsck", ["-f", "-n", device]);
  expect((await debugfs("cat last")) === content).toBe(true);
  expect(await readdir(folder)).toEqual([]);
}

async function expectUnchangedBy(work: () => Promise<unknown>): Promise<void> {
  const before = await readFile(device);
  await work();
  expect((await readFile(device)).equals(before)).toBe(true);
}

/** The kernel kills the real resize2fs when it writes the second block group's metadata, after it has moved the file. */
function killResize(andJob: boolean): void {
  const spy = vi.mocked(runWithProgress);
  spy.mockImplementationOnce(async (program, args) => ({
    ...(await runCommand(program, args, { accept: "any" })),
    output: "",
  }));
  spy.mockImplementationOnce(async (program, args, printed) => {
    const ended = await runWithProgress(
      "prlimit",
      ["--core=0", `--fsize=${8 * MIB}`, program, ...args],
      printed,
    );
    await expect(runCommand("e2fsck", ["-f", "-n", device])).rejects.toThrow();
    if (andJob) throw new Error("killed");
    return ended;
  });
}

describe.runIf(process.platform === "linux")("ext4 with a file at its end", () => {
  beforeEach(async () => {
    const top = temporaryFolder({ first: content.repeat(6), last: content });
    [device, folder, shown] = [join(top, "image"), join(top, "undo"), []];
    await mkdir(folder);
    await runCommand("mkfs.ext4", ["-q", "-b", "1024", "-N", "64", "-U", uuid, device, "16M"]);
    for (const name of ["first", "last"]) await debugfs(`write ${join(top, name)} ${name}`);
    await debugfs("rm first");
  });

  it("shrinks with progress", async () => {
    expect(await shrink()).toBeNull();
    await expectIntact(12);
    expect(shown).toContain(8 * MIB);
    expect(shown.some((done) => done > 8 * MIB && done < 16 * MIB)).toBe(true);
  });

  it.each(["feature needs_recovery", "ssv state 0", "ssv state 3"])(
    "is not touched after %s (L4)",
    async (mark) => {
      await debugfs(mark);
      await expectUnchangedBy(() => expect(shrink()).rejects.toThrow(/mounted by another server/));
    },
  );

  it("is not touched if another file system was checked, or after a cancellation (L8)", () =>
    expectUnchangedBy(async () => {
      await expect(shrink({ uuid: randomUUID() })).rejects.toThrow(/no longer holds/);
      await expect(shrink({}, AbortSignal.abort(new Error("cancelled")))).rejects.toThrow("cancelled");
    }));

  it("is restored when resize2fs is killed", async () => {
    killResize(false);
    await expect(shrink()).rejects.toThrow(/keeps its data/);
    await expectIntact(16);
  });

  it("is restored and shrunk when its killed job runs again (L6)", async () => {
    killResize(true);
    await expect(shrink()).rejects.toThrow("killed");
    expect(await shrink()).toBeNull();
    await expectIntact(12);
  });

  it("is left to a person when a restart has damaged it, because the undo file may be incomplete", async () => {
    killResize(true);
    await expect(shrink()).rejects.toThrow("killed");
    await expectUnchangedBy(async () =>
      expect(await shrink({ bootId: "second" })).toEqual({ undoFile: join(folder, `${uuid}.e2undo`) }),
    );
  });
});
