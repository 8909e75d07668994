import { chmod, mkdir, readdir, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { createTarPacker } from "modern-tar";
import { beforeAll, describe, expect, it } from "vitest";
import { type Entry, readArchive, writeArchive } from "@/server/backup/archive";
import { readPassphrase } from "@/server/backup/passphrase";
import { backUpTo, restoreFrom } from "@/server/backup/testing/back-up-and-restore";
import { consoleIn, startSmallConsole } from "@/server/backup/testing/small-console";
import { claimDataDirectory } from "@/server/start/data-directory";
import { suiteFolder } from "@/server/start/testing/test-folders";

describe("backup and restore", { timeout: 60_000 }, () => {
  const folder = suiteFolder();
  const dataDir = join(folder, "data");
  const [plain, encrypted] = [join(folder, "plain"), join(folder, "encrypted")];
  const passphrase = "quiet harbour, seven lamps";
  beforeAll(async () => {
    await (await startSmallConsole(dataDir)).stop();
    await backUpTo(plain, dataDir);
    await backUpTo(encrypted, dataDir, { passphrase });
  }, 60_000);

  const restoreTo = (target: string, file: string, options = {}) =>
    restoreFrom(file, join(folder, target), options);
  /** Writes a file, tries to restore it, and expects that this left nothing. */
  const refused = async (name: string, data: Uint8Array | string, said: RegExp, given?: string) => {
    const file = join(folder, name);
    await writeFile(file, data);
    const before = await readdir(folder);
    await expect(restoreTo("new", file, given ? { passphrase: given } : {}), name).rejects.toThrow(said);
    expect(await readdir(folder), name).toEqual(before);
  };
  /** The plain backup with changed entries. */
  const changedBackup = async (name: string, change: (entry: Entry) => Entry) => {
    const entries: Entry[] = [];
    for await (const { name, body } of readArchive(plain, null))
      entries.push(change({ name, data: await buffer(body) }));
    const file = join(folder, `${name}.made`);
    await writeArchive(file, Readable.from(entries), null);
    return readFile(file);
  };
  const changedManifest = (name: string, change: (manifest: Record<string, unknown>) => object) =>
    changedBackup(name, (entry) => {
      if (entry.name !== "backup.json") return entry;
      const manifest = JSON.parse(Buffer.from(entry.data).toString());
      return { ...entry, data: Buffer.from(JSON.stringify(change(manifest))) };
    });

  it("refuse a damaged or incomplete file, encrypted or not", async () => {
    for (const [name, file, given, cuts] of [
      ["plain", plain, undefined, [1, 8, 5000]],
      ["encrypted", encrypted, passphrase, [1]],
    ] as const) {
      const whole = await readFile(file);
      const damaged = Buffer.from(whole);
      const middle = Math.floor(whole.length * 0.7);
      damaged.writeUInt8(damaged.readUInt8(middle) ^ 0x10, middle);
      await refused(`${name}-damaged`, damaged, /is damaged or incomplete/, given);
      for (const missing of cuts)
        await refused(
          `${name}-cut-${missing}`,
          whole.subarray(0, -missing),
          /is damaged or incomplete/,
          given,
        );
    }
  });

  it("refuse a wrong or missing passphrase, and one for a file that is not encrypted", async () => {
    const [sealed, open] = [await readFile(encrypted), await readFile(plain)];
    await refused("wrong", sealed, /passphrase is wrong/, "quiet harbour, six lamps");
    await refused("without", sealed, /is encrypted. Give its passphrase/);
    await refused("not-encrypted", open, /is not encrypted, although a passphrase was given/, passphrase);
  });

  it("refuse what is no backup, or was made by a newer console", async () => {
    await refused("text", "hello", /is not a backup of Understudy/);
    await refused("empty", "", /is not a backup of Understudy/);
    await expect(restoreTo("new", join(folder, "missing"))).rejects.toThrow(/cannot be read: ENOENT/);
    const format = await changedManifest("format", (manifest) => ({
      ...manifest,
      format: 2,
      version: "7.0",
    }));
    await refused("newer-format", format, /made by a newer console, version 7.0/);
    const later = await changedManifest("later", (manifest) => ({
      ...manifest,
      migrations: [...(manifest.migrations as object[]), { name: "20991231000000_later", checksum: "" }],
    }));
    await refused("newer-database", later, /newer console.*its database has 20991231000000_later/);
  });

  it("refuse what unpacks to more than a limit, and name the limit", async () => {
    for (const name of ["backup.json", "data/session-key"]) {
      const large = await changedBackup(`large-${name.length}`, (entry) =>
        entry.name === name
          ? { name, data: Buffer.concat([entry.data, Buffer.alloc(2_000_000, " ")]) }
          : entry,
      );
      await refused("large", large, /in the backup has \d+ bytes. The limit is 1 MB/);
    }
    const { readable, controller } = createTarPacker();
    controller.add({ name: "database/Event/1", size: 2e12 });
    const headers = readable.getReader();
    // A size above 8 GiB is in an extended header of two blocks.
    const blocks: Uint8Array[] = [];
    while (Buffer.concat(blocks).length < 3 * 512)
      blocks.push((await headers.read()).value ?? Buffer.alloc(512));
    await refused("huge", gzipSync(Buffer.concat(blocks)), /more than the limit of 1000 GB/);
  });

  it("refuse a file with much data after its last entry", async () => {
    const zeros = gzipSync(Buffer.alloc(10_000_000));
    const padded = Buffer.concat([await readFile(plain), ...Array(8).fill(zeros)]);
    await refused("padded", padded, /is damaged or incomplete/);
  });

  it("refuse a file that would write outside of the data directory", async () => {
    const escaping = await changedBackup("escaping", (entry) =>
      entry.name === "data/session-key" ? { ...entry, name: "data/../../escaped" } : entry,
    );
    await refused("escapes", escaping, /contains data\/..\/..\/escaped, which is not part/);
  });

  it("refuse a directory with data unless it is to be replaced; then the old data is kept", async () => {
    await mkdir(join(folder, "used"));
    await writeFile(join(folder, "used/notes"), "mine");
    await expect(restoreTo("used", plain)).rejects.toThrow(/used contains data.*--replace/);
    const { previous } = await restoreTo("used", plain, { replace: true });
    expect(await readFile(join(previous ?? "", "notes"), "utf8")).toBe("mine");
    expect(await readdir(previous ?? "")).toEqual(["notes"]);
    const key = (of: string) => readFile(join(folder, of, "session-key"), "utf8");
    expect(await key("used")).toBe(await key("data"));
  });

  it("refuse to restore where a console runs, even if its data is to be replaced", async () => {
    const release = await claimDataDirectory(join(folder, "running"));
    await expect(restoreTo("running", plain, { replace: true })).rejects.toThrow(
      `A console (process ${process.pid}) uses`,
    );
    await release();
  });

  it("leave out a secrets-key that is kept elsewhere, and restore only where it is", async () => {
    const key = join(folder, "kept-elsewhere");
    const apart = { ...consoleIn(join(folder, "apart")), secretsKeyFile: key };
    await (await startSmallConsole(apart.dataDir, apart)).stop();
    const file = join(folder, "without-key");
    await backUpTo(file, apart);
    await refused("apart-copy", await readFile(file), /does not contain the console's secrets-key/);
    const target = { ...apart, dataDir: join(folder, "apart-restored") };
    await rename(key, `${key}.away`);
    await expect(restoreFrom(file, target)).rejects.toThrow(/is not the secrets-key of the console/);
    await rename(`${key}.away`, key);
    await restoreFrom(file, target);
    expect(await readdir(target.dataDir)).not.toContain("secrets-key");
  });

  it("refuse to back up without a console's data, or over an existing file", async () => {
    const nothing = backUpTo(join(folder, "x"), join(folder, "nothing"));
    await expect(nothing).rejects.toThrow(/There is no console's data in/);
    await expect(backUpTo(plain, dataDir)).rejects.toThrow(/exists already/);
    await expect(writeArchive(plain, Readable.from([]), null)).rejects.toThrow(/EEXIST/);
    const nowhere = backUpTo(join(folder, "no/where"), dataDir);
    await expect(nowhere).rejects.toThrow(/no does not exist. Create or mount it/);
  });

  it("take the passphrase from a private file, standard input or the environment", async () => {
    const file = join(folder, "passphrase");
    await writeFile(file, `${passphrase}\n`, { mode: 0o600 });
    const env = { UNDERSTUDY_BACKUP_PASSPHRASE: "of the environment" };
    expect(await readPassphrase(file, env)).toBe(passphrase);
    expect(await readPassphrase("-", env, Readable.from(["by ", "pipe\n"]))).toBe("by pipe");
    expect(await readPassphrase(undefined, env)).toBe("of the environment");
    expect(await readPassphrase(undefined, {})).toBeNull();
    await expect(readPassphrase("-", {}, Readable.from(["\n"]))).rejects.toThrow(/no passphrase/);
    await expect(readPassphrase(undefined, { UNDERSTUDY_BACKUP_PASSPHRASE: "" })).rejects.toThrow(
      /UNDERSTUDY_BACKUP_PASSPHRASE contains no passphrase/,
    );
    await chmod(file, 0o644);
    await expect(readPassphrase(file, {})).rejects.toThrow(/can be read by others. Run chmod 600/);
  });
});
