import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { chmod, mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { readConfig } from "@/server/config";
import { openCertificateAuthority } from "@/server/identity/certificate-authority";
import { openSecretsKey } from "@/server/identity/secrets-key";
import { createLog } from "@/server/log";
import { testFolder } from "@/server/start/testing/test-folders";

let folder: string;
beforeEach(async () => {
  folder = await testFolder();
});

const key = randomBytes(32);
const open = (secretsKey: Buffer = key) =>
  openCertificateAuthority(folder, ["10.0.0.1"], secretsKey, createLog("silent"));
const fileOf = (name: string) => join(folder, "certificates", `${name}.json`);
const contentOf = (name: string) => readFile(fileOf(name), "utf8");

describe("the keys of the certificate authority and of the console", () => {
  it("are sealed in their files, and open again as they were", async () => {
    const made = await open();
    for (const name of ["authority", "console"]) {
      expect(await contentOf(name)).toContain("BEGIN CERTIFICATE");
      expect(await contentOf(name)).not.toMatch(/PRIVATE KEY/);
    }
    const again = await open();
    expect(again.fingerprint).toBe(made.fingerprint);
    expect(again.server).toEqual(made.server);
  });

  it("that a version before kept in clear are sealed, and stay the same", async () => {
    const made = await open();
    const { server } = made;
    await writeFile(fileOf("console"), JSON.stringify(server));
    const again = await open();
    expect(again.server).toEqual(server);
    expect(await contentOf("console")).not.toMatch(/PRIVATE KEY/);
  });

  it("cannot be read with another key, swapped or changed; none is created again then", async () => {
    await open();
    const before = await contentOf("authority");
    await expect(open(randomBytes(32))).rejects.toThrow(/another secrets-key/);
    await writeFile(fileOf("authority"), before.replace(/"sealedKey":"..../, '"sealedKey":"AAAA'));
    await expect(open()).rejects.toThrow(/another secrets-key/);
    await writeFile(fileOf("authority"), before);
    const swapped = JSON.stringify({
      ...JSON.parse(before),
      sealedKey: JSON.parse(await contentOf("console")).sealedKey,
    });
    await writeFile(fileOf("authority"), swapped);
    await expect(open()).rejects.toThrow(/another secrets-key/);
    expect(await contentOf("authority")).toBe(swapped);
  });
});

describe("the key that encrypts stored secrets", () => {
  const config = (settings: Record<string, string> = {}) =>
    readConfig({ NODE_ENV: "test", UNDERSTUDY_DATA: folder, ...settings });

  it("is made once, in the data directory", async () => {
    const made = await openSecretsKey(config());
    expect(made).toHaveLength(32);
    expect(await openSecretsKey(config())).toEqual(made);
    expect(existsSync(join(folder, "secrets-key"))).toBe(true);
  });

  it("lies where it was said to, apart from what it seals", async () => {
    const apart = join(folder, "apart");
    await mkdir(apart);
    const moved = { UNDERSTUDY_SECRETS_KEY_FILE: join(apart, "key") };
    const made = await openSecretsKey(config(moved));
    expect(await openSecretsKey(config(moved))).toEqual(made);
    expect(existsSync(join(folder, "secrets-key"))).toBe(false);
  });

  it("is its owner's alone, or the console does not start", async () => {
    await openSecretsKey(config());
    await chmod(join(folder, "secrets-key"), 0o640);
    await expect(openSecretsKey(config())).rejects.toThrow(/read by others.*chmod 600/);
  });

  it("is not created again if something was encrypted with the missing one", async () => {
    await open(await openSecretsKey(config()));
    await rename(join(folder, "secrets-key"), join(folder, "elsewhere"));
    await expect(openSecretsKey(config())).rejects.toThrow(/is missing.*Nothing was changed/);
    expect(existsSync(join(folder, "secrets-key"))).toBe(false);
    const found = { UNDERSTUDY_SECRETS_KEY_FILE: join(folder, "elsewhere") };
    expect(await openSecretsKey(config(found))).toHaveLength(32);
  });
});
