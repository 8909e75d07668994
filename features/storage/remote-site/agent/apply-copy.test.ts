import { execFileSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import {
  appendFile,
  link,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  stat,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { activateFiles, applyCopy, deleteCopies } from "@/features/storage/remote-site/agent/apply-copy";
import { deleteKept, keepFiles, keptIn } from "@/features/storage/remote-site/agent/kept-files";

describe.runIf(existsSync("/usr/bin/rsync") && process.getuid?.() === 0)("applying a copy", () => {
  const id = crypto.randomUUID();
  let [root, copy, share] = ["", "", 0];
  beforeEach(async () => {
    // In memory, so that flushing takes no time.
    root = await mkdtemp(join(existsSync("/dev/shm") ? "/dev/shm" : tmpdir(), "understudy-site-"));
    copy = join(root, ".snapshots", id, "20260105T120000Z");
    await mkdir(copy, { recursive: true, mode: 0o700 });
    await writeFile(`${copy}.complete`, "");
    await writeFile(join(copy, "image"), Buffer.alloc(1024 ** 2, "theirs"));
    await writeFile(join(copy, "orders"), "theirs");
    await link(join(copy, "orders"), join(copy, "twin"));
    for (const name of ["image", "orders", "only-here"]) await writeFile(join(root, name), "ours");
  });
  afterEach(() => rm(root, { recursive: true }));

  const disk = () => ({ root, held: join(root, ".snapshots") });
  const noteShare: Parameters<typeof applyCopy>[2]["progress"] = ({ done, total }) => {
    share = done / (total ?? 0);
  };
  const apply = (links: boolean, progress = noteShare) =>
    applyCopy(disk(), { id, links }, { signal: new AbortController().signal, progress });
  const text = (...path: string[]) => readFile(join(...path), "utf8");
  const inodesIn = (folder: string) =>
    Promise.all(["image", "orders", "twin"].map(async (name) => (await stat(join(folder, name))).ino));

  it.each([true, false])("makes the files equal, and reports its progress (links: %s)", async (links) => {
    await apply(links);
    execFileSync("diff", ["--recursive", "--exclude=.snapshots", copy, root]);
    expect(share).toBeCloseTo(1);
  });

  it.each([true, false])("takes no link for a copy, whatever lies beside it (links: %s)", async (links) => {
    const elsewhere = join(root, ".snapshots", "elsewhere");
    await mkdir(elsewhere);
    await writeFile(join(elsewhere, "private"), "of the standby");
    const newer = "20260106T120000Z";
    await symlink(elsewhere, join(copy, "..", newer));
    await writeFile(join(copy, "..", `${newer}.complete`), "");
    await mkdir(join(copy, "..", `two lines\n${newer}`));
    await apply(links);
    expect(await readdir(root)).toEqual([".snapshots", "image", "orders", "twin"]);
  });

  it("leaves the disk its own quota files", async () => {
    await writeFile(join(root, "aquota.user"), "ours");
    await writeFile(join(copy, "aquota.user"), "theirs");
    await apply(true);
    expect(await text(root, "aquota.user")).toBe("ours");
  });

  it("moves no data at a takeover, and the files outlast their copy (L6)", async () => {
    await apply(true);
    expect(await inodesIn(root)).toEqual(await inodesIn(copy));
    await deleteCopies(root, id);
    expect(await text(root, "orders")).toBe("theirs");
    expect(await readdir(join(root, ".snapshots"))).toEqual([]);
  });

  it("never lets a rehearsal write into the copy, also after a switch that failed", async () => {
    await apply(true);
    await apply(false);
    for (const name of ["orders", "twin"]) await appendFile(join(root, name), ", rehearsed");
    expect(await text(copy, "orders")).toBe("theirs");
  });

  it.each([true, false])(
    "keeps all files of a demoted site until they are discarded (L4, links: %s)",
    async (links) => {
      await writeFile(Buffer.from(`${root}/caf\xe9`, "latin1"), "ours");
      await keepFiles(root);
      expect(await keptIn(root)).toMatchObject([{ path: root, isMoved: false }]);
      await apply(links);
      await apply(links);
      const { path = "", folder = "" } = (await keptIn(root))[0] ?? {};
      expect(await readdir(path)).toHaveLength(4);
      expect([await text(path, "orders"), await text(root, "orders")]).toEqual(["ours", "theirs"]);
      await deleteKept(root, folder);
      expect(await keptIn(root)).toEqual([]);
    },
  );

  it("leaves a demoted site its own files to take over with while no copy is complete", async () => {
    await keepFiles(root);
    await rm(`${copy}.complete`);
    await expect(apply(true)).rejects.toThrow(/no complete copy/);
    await activateFiles(root, id);
    expect([await text(root, "orders"), await keptIn(root)]).toEqual(["ours", []]);
  });

  it("finishes a rehearsal whose copy the sender rotates away meanwhile, and fails a takeover", async () => {
    const rotating = (links: boolean, ...paths: string[]) =>
      apply(links, () => {
        for (const path of paths) rmSync(path, { recursive: true, force: true });
      });
    await expect(rotating(true, `${copy}.complete`)).rejects.toThrow(/newer ones/);
    await writeFile(`${copy}.complete`, "");
    await rotating(false, `${copy}.complete`, copy);
    expect(await text(root, "orders")).toBe("theirs");
  });

  it("does not let half-replaced files become the active ones", async () => {
    const stopping = new AbortController();
    await expect(
      applyCopy(disk(), { id }, { signal: stopping.signal, progress: () => stopping.abort() }),
    ).rejects.toThrow(/abort/);
    await expect(activateFiles(root, id)).rejects.toThrow(/only partly applied/);
    await apply(true);
    await activateFiles(root, id);
  });
});
