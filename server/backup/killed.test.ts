import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { startSmallConsole } from "@/server/backup/testing/small-console";
import { bundleCommandLine, bundleConsole } from "@/server/build/bundles";
import { initdbFolder, initdbProcesses } from "@/server/database/orphaned-initdb";
import { suiteFolder } from "@/server/start/testing/test-folders";
import { eventually } from "@/server/testing/console-under-test";

describe("the commands backup and restore", { timeout: 120_000 }, () => {
  let programs: string;
  const folder = suiteFolder();
  let running: Awaited<ReturnType<typeof startSmallConsole>>;
  const at = (name: string) => join(folder, name);
  beforeAll(async () => {
    await mkdir("dist", { recursive: true });
    programs = await mkdtemp("dist/test-");
    await Promise.all([bundleConsole(programs), bundleCommandLine(programs)]);
    running = await startSmallConsole(at("data"));
  }, 120_000);
  afterAll(async () => {
    await running?.stop();
    await rm(programs, { recursive: true, force: true });
  });

  const understudy = (dataDir: string, ...args: string[]) => {
    const env = { PATH: process.env.PATH, NODE_ENV: "production" as const, UNDERSTUDY_DATA: at(dataDir) };
    const child = spawn(process.execPath, [join(programs, "understudy.cjs"), ...args], { env });
    let said = "";
    for (const output of [child.stdout, child.stderr]) output.on("data", (chunk) => (said += chunk));
    const ended = new Promise<{ code: number | null; said: string }>((resolve) =>
      child.once("close", (code) => resolve({ code, said })),
    );
    return { kill: (signal: NodeJS.Signals) => child.kill(signal), ended };
  };
  /** Begins a backup that waits for a table until `work` is done. */
  const duringBackup = async (
    work: (backup: ReturnType<typeof understudy>, client: pg.Client) => Promise<void>,
  ) => {
    const client = new pg.Client({
      host: at("data/postgres/socket"),
      user: "understudy",
      database: "postgres",
    });
    await client.connect();
    try {
      await client.query('BEGIN; LOCK TABLE "User" IN ACCESS EXCLUSIVE MODE');
      const backup = understudy("data", "backup", at("file"));
      const waits = async () =>
        (await client.query(`SELECT 1 FROM pg_locks WHERE relation = '"User"'::regclass AND NOT granted`))
          .rowCount;
      await eventually("the backup waits for the table", waits, 60);
      expect(await partialFiles()).toHaveLength(1);
      await work(backup, client);
    } finally {
      await client.end();
    }
  };
  const partialFiles = async () => (await readdir(folder)).filter((name) => name.startsWith("file."));

  it("lock no table longer than they read it, so the console can rewrite its tables", async () => {
    await duringBackup(async (backup, client) => {
      await client.query('LOCK TABLE "Operation" IN ACCESS EXCLUSIVE MODE NOWAIT');
      backup.kill("SIGTERM");
      await backup.ended;
    });
  });

  it("leave no file if a backup is interrupted, and no half file if it is killed", async () => {
    await duringBackup(async (backup) => {
      backup.kill("SIGTERM");
      expect(await backup.ended).toEqual({ code: 3, said: "Interrupted. Nothing was changed.\n" });
      expect(await readdir(folder)).toEqual(["data"]);
    });
    await duringBackup(async (backup) => {
      backup.kill("SIGKILL");
      await backup.ended;
      expect(existsSync(at("file"))).toBe(false);
    });
    const { code, said } = await understudy("data", "backup", at("file")).ended;
    expect([code, said]).toEqual([0, expect.stringMatching(/^Backup written: .* It is not encrypted/)]);
    expect(await partialFiles()).toEqual([]);
  });

  it("leave no data directory if a restore is interrupted or killed, and the next one succeeds", async () => {
    const restoring = at("new.restoring/postgres");
    const begin = async () => {
      const restore = understudy("new", "restore", at("file"));
      await eventually("the temporary directory", () => existsSync(restoring), 60);
      return restore;
    };
    const interrupted = await begin();
    interrupted.kill("SIGINT");
    expect(await interrupted.ended).toEqual({ code: 3, said: "Interrupted. Nothing was changed.\n" });
    expect((await readdir(folder)).sort()).toEqual(["data", "file"]);
    const killed = await begin();
    killed.kill("SIGKILL");
    await killed.ended;
    expect(existsSync(at("new"))).toBe(false);
    const { code, said } = await understudy("new", "restore", at("file")).ended;
    expect([code, said]).toEqual([0, expect.stringMatching(/^Restored to .*\/new: the console as of 2/)]);
    expect((await readdir(folder)).sort()).toEqual(["data", "file", "new"]);
  });

  it("end the initdb of a killed restore, which would destroy the next restore's database", async () => {
    const home = at("again.restoring/postgres");
    const isWriting = () => existsSync(join(initdbFolder(home), "PG_VERSION"));
    const killed = understudy("again", "restore", at("file"));
    await eventually("initdb writes", isWriting, 60);
    const orphans = await initdbProcesses(home);
    expect(orphans).not.toEqual([]);
    const signalOrphans = async (signal: NodeJS.Signals) => {
      for (const pid of await initdbProcesses(home))
        try {
          if (orphans.includes(pid)) process.kill(pid, signal);
        } catch {
          // initdb's first children live for milliseconds.
        }
    };
    onTestFinished(() => signalOrphans("SIGKILL"));
    // As on a busy machine, it is slower than the next restore.
    await signalOrphans("SIGSTOP");
    killed.kill("SIGKILL");
    await killed.ended;

    const marker = join(home, "of-the-killed-restore");
    await writeFile(marker, "");
    const next = understudy("again", "restore", at("file"));
    await eventually(
      "the next initdb writes",
      () => !existsSync(marker) && (isWriting() || existsSync(at("again"))),
      60,
    );
    await signalOrphans("SIGCONT");
    expect(await next.ended).toEqual({ code: 0, said: expect.stringMatching(/^Restored to /) });
    expect(await initdbProcesses(home)).toEqual([]);
  });

  it("say why they refuse, with status 3", async () => {
    const { code, said } = await understudy("data", "restore", at("file")).ended;
    expect([code, said]).toEqual([
      3,
      expect.stringMatching(/^A console \(process \d+\) uses .*Stop it first/),
    ]);
  });
});
