import { spawn } from "node:child_process";
import { chmod, chown, mkdir, stat, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { readConfig } from "@/server/config";
import { connectionFault } from "@/server/database/connection-fault";
import { testConsole } from "@/server/identity/testing/console-with-people";
import { checkDataDirectory } from "@/server/start/data-directory-check";
import { checkPorts, listen, portOf } from "@/server/start/ports";
import { testFolder } from "@/server/start/testing/test-folders";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

const isRoot = process.getuid?.() === 0;
/** Owns no file of the tests. */
const NOBODY = 65_534;

describe("a wrong value", () => {
  const port = "a number from 0 to 65535";
  it.each([
    ["UNDERSTUDY_PORT", "https", port],
    ["UNDERSTUDY_PORT", "", port],
    ["UNDERSTUDY_AGENT_PORT", "70000", port],
    ["UNDERSTUDY_TLS", "yes", "off, own, files or proxy"],
    ["UNDERSTUDY_HISTORY_DAYS", "-1", "a number above 0, at most 36500"],
    ["UNDERSTUDY_HISTORY_MEGABYTES", "all", "a number above 0, at most 1000000"],
    ["UNDERSTUDY_IDLE_MINUTES", "721", "a number above 0, at most 720"],
    [
      "UNDERSTUDY_ADDRESS",
      "https://console:3000",
      "names or addresses without https:// and port, separated by commas",
    ],
    ["LOG_LEVEL", "loud", "trace, debug, info, warn, error, fatal or silent"],
  ])("of %s is named: %j", (name, value, takes) => {
    expect(() => readConfig({ NODE_ENV: "test", [name]: value })).toThrow(
      `${name}=${value} is not valid. It takes ${takes}.`,
    );
  });

  it("does not hide the others: each has its line", () => {
    const wrong = { UNDERSTUDY_PORT: "x", LOG_LEVEL: "loud" };
    expect(() => readConfig({ NODE_ENV: "test", ...wrong })).toThrow(
      /^UNDERSTUDY_PORT=x .*\nLOG_LEVEL=loud /,
    );
  });

  it.each(["db.example.org/understudy", "mysql://a:geheim@db/x", "postgresql://a:ge#heim@db/x"])(
    "of DATABASE_URL is not repeated, because it can contain a password: %s",
    (url) => {
      const read = () => readConfig({ NODE_ENV: "test", DATABASE_URL: url });
      expect(read).toThrow(/^DATABASE_URL is not the address of a Postgres database\./);
      expect(read).not.toThrow(/heim/);
    },
  );

  it("of DATABASE_URL's host is named, and a name server that does not answer is waited for", () => {
    const target = { host: "db.example.org", port: 5432, database: "understudy" };
    expect(connectionFault({ code: "ENOTFOUND" }, target)).toMatch(
      /^The host db\.example\.org .* is not known/,
    );
    expect(connectionFault({ code: "EAI_AGAIN" }, target)).toBeNull();
  });
});

describe("a port that cannot be used", () => {
  const on = (port: number, bind = "127.0.0.1", name = "UNDERSTUDY") => ({
    port,
    bind,
    settings: { port: `${name}_PORT`, bind: `${name}_BIND` },
  });

  it("is in use by another program", async () => {
    const other = createServer();
    await listen(other, on(0));
    const port = portOf(other);
    try {
      await expect(checkPorts([on(port)])).rejects.toMatchObject({
        message: `Port ${port} on 127.0.0.1 is in use by another program. Find it with "ss -ltnp" and stop it, or set UNDERSTUDY_PORT to another port.`,
        canPass: true,
      });
    } finally {
      other.close();
    }
    await checkPorts([on(port)]);
    await expect(checkPorts([on(port), on(port, "127.0.0.1", "UNDERSTUDY_AGENT")])).rejects.toThrow(
      `UNDERSTUDY_PORT and UNDERSTUDY_AGENT_PORT are both ${port}. Set them to different ports.`,
    );
  });

  it("is on an address that this machine does not have", async () => {
    await expect(checkPorts([on(0, "192.0.2.1")])).rejects.toThrow(
      "This machine does not have the address 192.0.2.1. Correct UNDERSTUDY_BIND, or configure the address.",
    );
  });

  it("is reserved for root", async () => {
    const refusing = createServer();
    refusing.listen = () => {
      setImmediate(() => refusing.emit("error", Object.assign(new Error("denied"), { code: "EACCES" })));
      return refusing;
    };
    await expect(listen(refusing, on(443))).rejects.toThrow(
      "This user may not use port 443. Set UNDERSTUDY_PORT to a port from 1024 upwards.",
    );
  });
});

describe("a data directory", () => {
  let dataDir: string;
  beforeEach(async () => {
    const folder = await testFolder();
    await chmod(folder, 0o755);
    dataDir = join(folder, "data");
  });
  const put = async (name: string, mode: number) => {
    await mkdir(dataDir, { recursive: true, mode: 0o700 });
    const file = join(dataDir, name);
    await writeFile(file, "");
    await chmod(file, mode);
    return file;
  };

  it("is created if it is missing", async () => {
    await checkDataDirectory(dataDir);
    expect((await stat(dataDir)).isDirectory()).toBe(true);
    await expect(checkDataDirectory(dataDir)).resolves.toBeUndefined();
  });

  it("that is a file, or below one, is named", async () => {
    await writeFile(dataDir, "");
    await expect(checkDataDirectory(dataDir)).rejects.toThrow(
      `${dataDir} is not a directory. Set UNDERSTUDY_DATA to a directory.`,
    );
    await expect(checkDataDirectory(join(dataDir, "below"))).rejects.toThrow(
      `The data directory ${dataDir}/below cannot be created (a part of the path is not a directory).`,
    );
  });

  it.each(["session-key", "secrets-key", "audit-key", "audit-head"])(
    "with a %s that other users can read is refused",
    async (name) => {
      const file = await put(name, 0o640);
      await expect(checkDataDirectory(dataDir)).rejects.toThrow(
        `Other users can read ${file}. Run "chmod go= ${file}".`,
      );
      await chmod(file, 0o600);
      await checkDataDirectory(dataDir);
    },
  );

  it.runIf(isRoot)("of another user is refused", async () => {
    const file = await put("session-key", 0o600);
    await chown(file, NOBODY, NOBODY);
    await expect(checkDataDirectory(dataDir)).rejects.toThrow(
      `${file} belongs to nobody, but the console runs as root. Start it as nobody,`,
    );
  });

  it("with a database that Postgres would not open is refused", async () => {
    const database = join(dataDir, "postgres/db");
    await mkdir(database, { recursive: true });
    for (const each of [dataDir, join(dataDir, "postgres")]) await chmod(each, 0o711);
    if (isRoot) {
      await expect(checkDataDirectory(dataDir)).rejects.toThrow(
        `${database} belongs to root, but Postgres runs as understudy. Run "chown -R understudy: ${database}".`,
      );
      return;
    }
    await chmod(database, 0o755);
    await expect(checkDataDirectory(dataDir)).rejects.toThrow(`Run "chmod 0700 ${database}".`);
  });

  it("that another console uses is refused", async () => {
    const first = await testConsole();
    await expect(ConsoleUnderTest.start({ UNDERSTUDY_DATA: first.dataDir })).rejects.toThrow(
      `Process ${process.pid} uses ${first.dataDir}: another console, a backup or a restore.`,
    );
  }, 60_000);
});

it("the console prints the sentence without a stack trace, and ends with a code that systemd does not restart", async () => {
  const child = spawn(process.execPath, ["--import", "tsx", "server/start/main.ts"], {
    env: { ...process.env, UNDERSTUDY_PORT: "https" },
  });
  let said = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (said += chunk));
  const code = await new Promise((resolve) => child.once("close", resolve));
  expect({ code, said }).toEqual({
    code: 78,
    said: "The console could not start.\nUNDERSTUDY_PORT=https is not valid. It takes a number from 0 to 65535.\n",
  });
}, 60_000);
