import { execFile, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { promisify } from "node:util";
import { S3mini } from "s3mini";
import { eventually } from "@/server/testing/console-under-test";

const run = promisify(execFile);
const folder = resolve("dist/seaweedfs");
const BUCKET = "backups";

/** SeaweedFS from PATH, or conda-forge's if micromamba can install it; null: neither. */
export async function findSeaweed(): Promise<string | null> {
  const places = [join(folder, "bin"), ...(process.env.PATH ?? "").split(delimiter)];
  const find = () => places.map((place) => join(place, "weed")).find((file) => existsSync(file)) ?? null;
  const found = find();
  if (found) return found;
  const from = ["--override-channels", "--channel", "conda-forge"];
  await run("micromamba", ["create", "--yes", "--quiet", "--prefix", folder, ...from, "seaweedfs"], {
    timeout: 120_000,
  }).catch(() => undefined);
  return find();
}

/** An S3-compatible store on loopback with one bucket. */
export class ObjectStore {
  readonly bucket = BUCKET;
  static readonly accessKey = "understudy-test";
  static readonly secretKey = "planted-store-secret";

  private constructor(
    readonly endpoint: string,
    private readonly client: S3mini,
    readonly stop: () => Promise<void>,
  ) {}

  static async start(program: string): Promise<ObjectStore> {
    const data = await mkdtemp(join(tmpdir(), "understudy-store-"));
    await mkdir(join(data, "volumes"));
    const { accessKey, secretKey } = ObjectStore;
    const identities = [
      {
        name: "console",
        credentials: [{ accessKey, secretKey }],
        actions: ["Admin", "Read", "Write", "List"],
      },
    ];
    await writeFile(join(data, "s3.json"), JSON.stringify({ identities }));
    const [master, volume, filer, s3] = await freePorts(4);
    const ports = { "master.port": master, "volume.port": volume, "filer.port": filer, "s3.port": s3 };
    const child = spawn(
      program,
      [
        ...[
          "server",
          `-dir=${join(data, "volumes")}`,
          "-ip=127.0.0.1",
          "-ip.bind=127.0.0.1",
          "-filer",
          "-s3",
        ],
        ...[`-s3.config=${join(data, "s3.json")}`, "-master.volumeSizeLimitMB=64", "-volume.max=20"],
        ...Object.entries(ports).map(([name, port]) => `-${name}=${port}`),
      ],
      { cwd: data, stdio: "ignore" },
    );
    const ended = new Promise((done) => child.once("close", done));
    const endpoint = `http://127.0.0.1:${s3}`;
    const client = new S3mini({
      endpoint: `${endpoint}/${BUCKET}`,
      accessKeyId: accessKey,
      secretAccessKey: secretKey,
      region: "us-east-1",
    });
    const store = new ObjectStore(endpoint, client, async () => {
      child.kill("SIGKILL");
      await ended;
      await rm(data, { recursive: true, force: true });
    });
    const isMade = () => client.createBucket().catch(() => false);
    await eventually("the store makes a bucket", isMade, 60).catch(async (thrown) => {
      await store.stop();
      throw thrown;
    });
    return store;
  }

  async names(): Promise<string[]> {
    return ((await this.client.listObjects()) ?? []).map(({ Key }) => Key);
  }

  async read(name: string): Promise<Buffer> {
    return Buffer.from((await this.client.getObjectArrayBuffer(name)) ?? new ArrayBuffer(0));
  }
}

/** SeaweedFS also uses each port + 10000. */
async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  for (let port = 20_000 + Math.floor(Math.random() * 10_000); ports.length < count; port++)
    if ((await isFree(port)) && (await isFree(port + 10_000))) ports.push(port);
  return ports;
}

const isFree = (port: number) =>
  new Promise<boolean>((done) => {
    const server = createServer();
    server.once("error", () => done(false));
    server.listen(port, "127.0.0.1", () => server.close(() => done(true)));
  });
