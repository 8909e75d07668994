import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { featureEnvironment, readConfig } from "@/server/config";
import { testConsole } from "@/server/identity/testing/console-with-people";

/** Settings that protect something → the test with missing or wrong ones: FILE › TITLE. */
const protecting: Record<string, string> = {
  UNDERSTUDY_BIND: "server/http/browser-tls.test.ts › is plain on the machine itself",
  UNDERSTUDY_TLS: "server/http/browser-tls.test.ts › is plain on the machine itself",
  UNDERSTUDY_TLS_CERTIFICATE: "server/http/browser-tls.test.ts › does not start with wrong files",
  UNDERSTUDY_TLS_KEY: "server/http/browser-tls.test.ts › does not start with wrong files",
  UNDERSTUDY_SECRETS_KEY_FILE:
    "server/identity/certificate-authority.test.ts › is its owner's alone, or the console does not start",
  UNDERSTUDY_IDLE_MINUTES: "server/security-settings.test.ts › the idle minutes are those that were set",
  UNDERSTUDY_OIDC_ISSUER:
    "server/identity/provider/provider-settings.test.ts › without %s the console does not start",
  UNDERSTUDY_OIDC_CLIENT_ID:
    "server/identity/provider/provider-settings.test.ts › without %s the console does not start",
  UNDERSTUDY_OIDC_CLIENT_SECRET_FILE:
    "server/identity/provider/provider-settings.test.ts › the secret's file is its owner's alone",
  UNDERSTUDY_DIRECTORY_HOSTS:
    "server/identity/directory/directory.test.ts › connects to no host that the settings do not allow",
  UNDERSTUDY_NOTIFICATION_HOSTS:
    "features/notifications/channels/channels.test.ts › sends nothing to a host that the settings do not allow",
  UNDERSTUDY_CHECK_NETWORKS:
    "features/availability/server/service-watch.test.ts › asks no address that the settings do not allow",
  UNDERSTUDY_BACKUP_HOSTS:
    "features/backups/server/places/s3-faults.test.ts › sends nothing to a host that the settings do not allow",
  UNDERSTUDY_PROXY:
    "features/notifications/channels/channels.test.ts › a webhook and an e-mail arrive, and a failure names the proxy",
  UNDERSTUDY_NO_PROXY: "server/outgoing/proxy.test.ts › applies to %s, port %i: %s",
};
/** These protect nothing. `UNDERSTUDY_DEV` and `UNDERSTUDY_NEXT_DIR` are for developing this. */
const others = [
  ...["UNDERSTUDY_PORT", "UNDERSTUDY_AGENT_PORT", "UNDERSTUDY_AGENT_BIND", "UNDERSTUDY_ADDRESS"],
  ...["UNDERSTUDY_AGENT_FOLDER", "UNDERSTUDY_DATA", "DATABASE_URL", "UNDERSTUDY_FIRST_PASSWORD_FILE"],
  ...["UNDERSTUDY_HISTORY_DAYS", "UNDERSTUDY_HISTORY_MEGABYTES", "UNDERSTUDY_OIDC_NAME"],
  ...["UNDERSTUDY_UPDATE_AGENTS", "UNDERSTUDY_DEV", "UNDERSTUDY_NEXT_DIR", "LOG_LEVEL"],
];

describe("a security option that was silently ignored (booth CVE-2022-2553)", { timeout: 60_000 }, () => {
  it("every setting that protects something has a test that shows it", () => {
    const declared = readFileSync("server/config.ts", "utf8").matchAll(/^ {2}([A-Z][A-Z_]+):/gm);
    const names = [...[...declared].map(([, name]) => name), ...Object.keys(featureEnvironment)];
    expect(names.sort()).toEqual([...Object.keys(protecting), ...others].sort());
    for (const [name, shown] of Object.entries(protecting)) {
      const [file = "", title = ""] = shown.split(" › ");
      expect([name, readFileSync(file, "utf8").includes(`"${title}`)]).toEqual([name, true]);
    }
  });

  it.each(["", "0", "-1", "721", "sixty", "1e9", "NaN"])(
    "%j as idle minutes does not start the console, rather than being left out",
    (minutes) => {
      expect(() => readConfig({ NODE_ENV: "test", UNDERSTUDY_IDLE_MINUTES: minutes })).toThrow(
        "UNDERSTUDY_IDLE_MINUTES",
      );
    },
  );

  it.each([5, 720])("the idle minutes are those that were set: %i", async (minutes) => {
    const tested = await testConsole({ UNDERSTUDY_IDLE_MINUTES: String(minutes) });
    const { session } = tested.parts.database.prisma;
    const idleFor = async (ms: number) => {
      const cookie = await tested.signIn();
      const seenAt = new Date(Date.now() - ms);
      // Twelve hours after it began a session ends anyway.
      await session.updateMany({ data: { seenAt, expiresAt: new Date(Date.now() + 3600_000) } });
      return (await tested.call("GET", "/api/v1/session", cookie)).status;
    };
    expect(await idleFor((minutes - 0.5) * 60_000)).toBe(200);
    expect(await idleFor((minutes + 0.5) * 60_000)).toBe(401);
  });
});
