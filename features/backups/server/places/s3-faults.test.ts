import { randomBytes } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { backupPlaceSchema } from "@/features/backups/protocol-places";
import { openPlace } from "@/features/backups/server/places/open-place";
import { StrictStore } from "@/features/backups/testing/strict-store";
import { HttpReceiver } from "@/lab/stand/http-receiver";
import { LoopbackProxy } from "@/server/outgoing/testing/loopback-proxy";
import { testFolder } from "@/server/start/testing/test-folders";

const small = randomBytes(1000);
/** Sent in two parts. */
const large = randomBytes(9 * 1024 * 1024);

let store: StrictStore;
let dataDir: string;
beforeEach(async () => {
  [store, dataDir] = [await StrictStore.start(), await testFolder()];
});
afterEach(() => store.close());

const open = (place = {}, settings = {}) =>
  openPlace(
    backupPlaceSchema.parse({ ...store.place, ...place }),
    { secretKey: "secret" },
    { dataDir, backupHosts: [], proxy: null, ...settings },
  );
const backUp = (content: Buffer, place = open()) =>
  place.store(
    "b",
    (file) => writeFile(file, content).then(() => content.length),
    new AbortController().signal,
  );

describe("a backup in a store", { timeout: 60_000 }, () => {
  it.each(["loses", "damages"] as const)("fails and leaves nothing if the store %s it", async (fault) => {
    store.fault = fault;
    await expect(backUp(small)).rejects.toThrow(/did not return what was sent/);
    await expect(open().check()).rejects.toThrow(/did not return what was sent/);
    expect([...store.objects.keys()]).toEqual([]);
  });

  it("fails if the store reports an error with status 200", async () => {
    store.fault = "fails-to-complete";
    await expect(backUp(large)).rejects.toThrow(/did not accept the backup: 200 InternalError/);
  });

  it("needs the right to read, and stays in the store if it only cannot be read", async () => {
    store.fault = "denies-reading";
    await expect(open().check()).rejects.toThrow(/refuses the access key: 403 AccessDenied/);
    await expect(backUp(small)).rejects.toThrow(/refuses the access key: 403 AccessDenied/);
    expect([...store.objects.keys()]).toEqual(["b"]);
  });

  it("is compared after a restart, if the console ended before it was read back", async () => {
    const recover = async (stored: Buffer) => {
      store.objects.set("b", stored);
      await mkdir(join(dataDir, "backups-to-send"));
      await writeFile(join(dataDir, "backups-to-send", "b"), small);
      return open().recover("b");
    };
    expect(await recover(small)).toBe(small.length);
    await expect(recover(Buffer.alloc(small.length))).rejects.toThrow(/did not return what was sent/);
  });

  it("has the checksums that Object Lock requires, whole or in parts", async () => {
    store.hasObjectLock = true;
    await open().check();
    for (const content of [small, large]) {
      expect(await backUp(content)).toBe(content.length);
      expect(store.objects.get("b")?.equals(content)).toBe(true);
    }
  });
});

it("sends nothing to a host that the settings do not allow, and follows no redirect", async () => {
  const service = await HttpReceiver.start();
  onTestFinished(() => service.close());
  service.answer = { status: 307, headers: { location: "/elsewhere" }, body: "" };
  const check = (host: string) => open({ endpoint: service.url }, { backupHosts: [host] }).check();
  await expect(check("s3.example")).rejects.toThrow("UNDERSTUDY_BACKUP_HOSTS does not allow 127.0.0.1.");
  expect(service.received).toEqual([]);
  await expect(check("127.0.0.1")).rejects.toThrow(/redirects to another address: 307/);
  expect(service.received.map(({ path }) => path)).toEqual([
    expect.stringMatching(/^\/backups\/understudy-test-/),
  ]);
});

describe("a store's refusal", () => {
  it.each(["SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired"])(
    "%s asks for the bucket in the host name",
    async (code) => {
      store.pathRefusal = code;
      await expect(open().check()).rejects.toThrow(/needs the bucket in the host name/);
    },
  );

  it("names the bucket's region", async () => {
    store.region = "eu-west-1";
    await expect(open().check()).rejects.toThrow(/is in the region eu-west-1\./);
    store.movedTo = "ap-east-1";
    await expect(open().check()).rejects.toThrow(/is in the region ap-east-1\./);
    store.otherAddress = "oss-cn-beijing.test";
    await expect(open().check()).rejects.toThrow("is served by oss-cn-beijing.test.");
  });
});

describe("a store with the bucket in the host name", { timeout: 60_000 }, () => {
  it("gets backups through the proxy, which is named when it refuses", async () => {
    const proxy = await LoopbackProxy.start();
    onTestFinished(() => proxy.close());
    store.pathRefusal = "SecondLevelDomainForbidden";
    const place = { endpoint: `http://oss.test:${store.port}`, bucketInHost: true, folder: "daily" };
    const hosted = (backupHosts: string[] = []) => open(place, { proxy: proxy.settings, backupHosts });
    await backUp(large, hosted(["backups.oss.test"]));
    expect(store.objects.get("daily/b")?.equals(large)).toBe(true);
    expect(proxy.asked.at(-1)).toBe(`GET http://backups.oss.test:${store.port}/daily/b`);
    await expect(hosted(["oss.test"]).check()).rejects.toThrow("does not allow backups.oss.test.");
    proxy.refusal = 403;
    await expect(hosted().check()).rejects.toThrow(
      `was not reached through the proxy ${proxy.host}: the proxy answered HTTP 403`,
    );
  });

  it("must have a name, not an IP address", () => {
    for (const endpoint of ["http://127.0.0.1:9000", "http://[::1]:9000"])
      expect(
        backupPlaceSchema.safeParse({ ...store.place, endpoint, bucketInHost: true }).error?.issues,
      ).toMatchObject([{ path: ["endpoint"], message: "backup.store-needs-name" }]);
  });
});
