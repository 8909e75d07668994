import { appendFileSync, readdirSync } from "node:fs";
import { mkdir, readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { keptFiles } from "@/server/backup/kept-files";
import { backUpTo, restoreFrom, suiteReleasedConsole } from "@/server/backup/testing/back-up-and-restore";
import { consoleContents } from "@/server/backup/testing/released-console";
import { testConsole } from "@/server/identity/testing/console-with-people";
import { connect, joinAs } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest, PASSWORD } from "@/server/testing/console-under-test";

describe("a backup of a released console", { timeout: 180_000 }, () => {
  const passphrase = "quiet harbour, seven lamps";
  const released = suiteReleasedConsole();

  it("contains every row, sequence and key, and only its owner can read it", async () => {
    const restored = join(released.folder, "restored");
    const before = await consoleContents(released.dataDir);
    expect(JSON.parse(before.AuditEntry ?? "")).not.toHaveLength(0);
    const file = join(released.folder, "encrypted");
    await backUpTo(file, released.dataDir, { passphrase });
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    const done = await restoreFrom(file, restored, { passphrase });
    expect(done.previous).toBeNull();
    expect(await consoleContents(restored)).toEqual(before);
    expect((await readdir(released.folder)).sort()).toEqual(["encrypted", "restored"]);
  });

  it("fails and leaves no file if the disk returns something else than was written", async () => {
    const folder = join(released.folder, "faulty");
    await mkdir(folder);
    const damage = () => {
      for (const name of readdirSync(folder)) appendFileSync(join(folder, name), Buffer.alloc(1_000_000));
    };
    await expect(backUpTo(join(folder, "backup"), released.dataDir, { onProgress: damage })).rejects.toThrow(
      /faulty differs from what was written/,
    );
    expect(await readdir(folder)).toEqual([]);
  });

  it("taken while the console runs, continues on another machine with people, agents and audit", async () => {
    const restored = join(released.folder, "restored");
    const settings = { UNDERSTUDY_HISTORY_DAYS: "36500" };
    const first = await ConsoleUnderTest.start({ ...settings, UNDERSTUDY_DATA: restored });
    const file = join(released.folder, "running");
    const { certificatePem: ca } = first.parts.authority;
    let cookie: string;
    let agent: Awaited<ReturnType<typeof joinAs>>;
    try {
      cookie = await first.signIn();
      agent = await joinAs(first.agentPort, ca, (await first.joinSecret(cookie)).secret, "delta");
      const files = await readdir(restored, { recursive: true });
      const isDatabase = (name: string) =>
        /^((postgres|upgrade-backups)(\/.*)?|console\.pid|restored-at|certificates)$/.test(name);
      expect(keptFiles).toEqual(expect.arrayContaining(files.filter((name) => !isDatabase(name))));
      await backUpTo(file, restored);
      expect(first.parts.database.state).toBe("up");
    } finally {
      await first.stop();
    }
    const elsewhere = join(released.folder, "elsewhere");
    await mkdir(elsewhere);
    await restoreFrom(file, elsewhere);
    await rm(restored, { recursive: true });
    const second = await testConsole({ ...settings, UNDERSTUDY_DATA: elsewhere });
    expect((await second.call("GET", "/api/v1/people", cookie)).status).toBe(200);
    const owner = await second.signIn(PASSWORD);
    (await connect(second.agentPort, ca, agent)).close();
    const { body: audit } = await second.call("GET", "/api/v1/audit/verification", owner);
    expect(audit).toMatchObject({ breach: null });
    expect(audit.entries).toBeGreaterThan(10);
  });
});
