import { chown, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { auditKeyFile } from "@/server/audit/verify-audit";
import { startSmallConsole, temporaryFolder } from "@/server/backup/testing/small-console";
import { runResetPassword, runVerifyAudit } from "@/server/commands/program";
import { keptSecret } from "@/server/identity/kept-secret";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

describe("the commands on the console's data", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let env: Record<string, string>;
  const prisma = () => tested.parts.database.prisma;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    env = { UNDERSTUDY_DATA: tested.dataDir };
  }, 60_000);
  afterAll(() => tested?.stop());

  async function setPassword(printed: string, password: string): Promise<number> {
    const secret = /^\/invitation#(\S+)$/m.exec(printed)?.[1];
    return (await tested.call("POST", "/api/v1/invitation-acceptances", "", { secret, password })).status;
  }

  it("let the only owner set a new password, once", async () => {
    const cookie = await tested.signIn();
    const printed = await runResetPassword("Admin", {}, env);
    expect(await setPassword(printed, "remembered this time 8")).toBe(200);
    expect(await setPassword(printed, "remembered this time 9")).toBe(422);
    expect((await tested.call("GET", "/api/v1/session", cookie)).status).toBe(401);
    await tested.signIn("remembered this time 8");
  });

  it("remove a second factor only when asked", async () => {
    const admin = { where: { username: "admin" } };
    await prisma().user.update({ ...admin, data: { twoFactorEnabled: true } });
    await runResetPassword("admin", {}, env);
    expect(await prisma().user.findUnique(admin)).toMatchObject({ twoFactorEnabled: true });
    await runResetPassword("admin", { secondFactor: true }, env);
    expect(await prisma().user.findUnique(admin)).toMatchObject({ twoFactorEnabled: false });
  });

  it("are in the audit, and the running console's next entry follows at once", async () => {
    await runResetPassword("admin", { secondFactor: true }, env);
    await tested.signIn("remembered this time 8");
    const newest = await prisma().auditEntry.findMany({ orderBy: { id: "desc" }, take: 3 });
    expect(newest.reverse().map(({ user, action }) => `${user} ${action}`)).toEqual([
      "(command line) person.password-link",
      "(command line) person.remove-second-factor",
      "admin session.sign-in",
    ]);
    expect(await runVerifyAudit(env)).toMatchObject({ entries: newest[2]?.id, breach: null });
  });

  it("find an entry that was inserted before the first", async () => {
    await runResetPassword("admin", {}, env);
    const first = await prisma().auditEntry.findFirstOrThrow();
    await prisma().auditEntry.create({ data: { ...first, id: 0 } });
    onTestFinished(async () => {
      await prisma().$executeRaw`ALTER TABLE "AuditEntry" DISABLE TRIGGER USER`;
      await prisma().auditEntry.delete({ where: { id: 0 } });
      await prisma().$executeRaw`ALTER TABLE "AuditEntry" ENABLE TRIGGER USER`;
    });
    expect((await runVerifyAudit(env)).breach).toEqual({ id: 0, why: "altered" });
  });

  it("refuse a data directory whose audit is not that of the database", async () => {
    const file = join(tested.dataDir, "audit-head");
    const head = await readFile(file);
    onTestFinished(() => writeFile(file, head));
    await writeFile(file, JSON.stringify({ id: 1, mac: "of another console" }));
    await expect(runResetPassword("admin", {}, env)).rejects.toThrow("does not match");
  });

  it("print no link that the audit has not recorded", async () => {
    await prisma().$executeRaw`ALTER TABLE "AuditEntry" ADD CONSTRAINT nothing CHECK (false) NOT VALID`;
    onTestFinished(async () => {
      await prisma().$executeRaw`ALTER TABLE "AuditEntry" DROP CONSTRAINT nothing`;
    });
    await expect(runResetPassword("admin", {}, env)).rejects.toThrow("The audit could not be written");
  });

  it.runIf(process.getuid?.() === 0)("refuse to write as root into the data of another user", async () => {
    const key = auditKeyFile(tested.dataDir);
    onTestFinished(() => chown(key, 0, 0));
    await chown(key, 65534, 65534);
    await expect(runResetPassword("admin", {}, env)).rejects.toThrow("belongs to nobody");
  });

  it("refuse an unknown or disabled user, and change nothing", async () => {
    const links = await prisma().invitation.count();
    await expect(runResetPassword("root", {}, env)).rejects.toThrow(
      "There is no user root. Local owners: admin.",
    );
    await prisma().user.updateMany({ data: { disabledAt: new Date(), twoFactorEnabled: true } });
    await expect(runResetPassword("admin", { secondFactor: true }, env)).rejects.toMatchObject({
      name: "Refusal",
      message: expect.stringContaining("disabled"),
    });
    expect(await prisma().invitation.count()).toBe(links);
    expect(await prisma().user.count({ where: { twoFactorEnabled: false } })).toBe(0);
  });

  it("verify the audit while no console runs, but make no link then", async () => {
    const { folder, remove } = await temporaryFolder();
    onTestFinished(remove);
    const small = await startSmallConsole(folder);
    await small.database.prisma.auditEntry.createMany({ data: await prisma().auditEntry.findMany() });
    await small.stop();
    await keptSecret(auditKeyFile(folder), 32);
    await expect(runResetPassword("admin", {}, { UNDERSTUDY_DATA: folder })).rejects.toThrow(
      "No console runs",
    );
    expect(await runVerifyAudit({ UNDERSTUDY_DATA: folder })).toMatchObject({
      breach: { id: 1, why: "altered" },
    });
  });
});
