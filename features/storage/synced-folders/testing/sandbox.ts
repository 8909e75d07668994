import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { cp, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { promisify } from "node:util";
import { build } from "esbuild";
import { onTestFinished } from "vitest";
import { commandEnvironment } from "@/agent/run-command";
import { readCib } from "@/compiler/cib-model/read";
import { CIB_FILE, placesOf } from "@/features/storage/synced-folders/agent/places";
import type { Progress } from "@/features/storage/synced-folders/agent/sync-command";
import { placementsIn } from "@/features/storage/synced-folders/compiler/placement";
import { debianCache } from "@/lab/debian-root";
import { preparedHost } from "@/lab/prepared-host";
import { until } from "@/lab/stand/until";
import { defaultSuite } from "@/lab/suite";

const run = promisify(execFile);
const FEATURE = "features/storage/synced-folders";
export const FOLDER = "/srv/web 网站";
export const LIBRARY = "/usr/lib/ocf/lib/understudy";
const KEY = `ssh-ed25519 ${"AAAAC3NzaC1lZDI1NTE5AAAAI".padEnd(68, "A")}`;

/** They replace the network and Pacemaker. /etc/link, if it exists, filters what a node sends. */
const STAND_INS = {
  ssh: `#!/bin/bash
export SSH_CONNECTION="192.0.2.1 50000 192.0.2.2 22"
export SSH_ORIGINAL_COMMAND=$(grep -oE '[a-z-]+( -server.*)?$' <<<" $*")
[ -e /etc/link ] && exec < <(python3 /etc/link)
peer=$(cat /etc/peer)
exec unshare --uts sh -c "hostname $peer; exec chroot /proc/1/cwd/$peer /usr/lib/ocf/resource.d/understudy/synced-folder serve $(cat /etc/folder)"`,
  crm_node: `#!/bin/sh\nif [ "$1" = --quorum ]; then echo 1; else hostname; fi`,
  cibadmin: `#!/usr/bin/python3
import os, sys
from xml.etree import ElementTree
cib = ElementTree.parse("${CIB_FILE}")
if "--xml-pipe" in sys.argv:
    new, constraints = ElementTree.parse(sys.stdin).getroot(), cib.find(".//constraints")
    constraints[:] = [each for each in constraints if each.get("id") != new.get("id")] + [new]
    cib.write("${CIB_FILE}.new")
    os.rename("${CIB_FILE}.new", "${CIB_FILE}")
else:
    ElementTree.dump(cib)`,
};

/** Puts Debian's Unison and the product's programs into `directory`. */
export async function prepareSandboxes(directory: string): Promise<void> {
  const files = `${directory}/files`;
  const cache = await debianCache(await defaultSuite(), console.log);
  const unison = await preparedHost(
    "sandbox",
    ["unison", "e2fsprogs"],
    { root: cache.cluster },
    cache,
    console.log,
  );
  await run("cp", ["--archive", unison, files]);
  await cp(`${FEATURE}/agent/ocf`, `${files}/usr/lib/ocf/resource.d/understudy`, { recursive: true });
  await run("chmod", ["-R", "+x", `${files}/usr/lib/ocf`]);
  for (const source of [`${FEATURE}/agent/ocf-lib`, "agent/python"])
    await cp(source, files + LIBRARY, { recursive: true });
  for (const [name, text] of Object.entries(STAND_INS))
    await writeFile(`${files}/usr/sbin/${name}`, text, { mode: 0o755 });
  await build({
    entryPoints: [`${FEATURE}/testing/sandbox-agent.ts`],
    outfile: `${files}/agent.cjs`,
    bundle: true,
    platform: "node",
    target: "node18",
  });
}

/** Two nodes with one folder, until the test ends. `parameters`: those of its resource. */
export async function openSandbox(directory: string, parameters: Record<string, string> = {}) {
  const id = randomUUID();
  const places = placesOf(id);
  const top = await mkdtemp(`${directory}/nodes-`);
  const { cluster } = await debianCache(await defaultSuite(), console.log);
  const isolation = ["--mount", "--net", "--pid", "--fork", "--kill-child"];
  const holder = spawn(
    "unshare",
    [...isolation, "sh", `${FEATURE}/testing/sandbox.sh`, top, cluster, `${directory}/files`],
    { stdio: ["pipe", "pipe", "inherit"] },
  );
  onTestFinished(async () => {
    holder.stdin.end();
    await once(holder, "exit");
  });
  await once(holder.stdout, "data");
  const values = Object.entries({ folder_id: id, directory: FOLDER, ...parameters });
  const env = {
    ...commandEnvironment,
    F: FOLDER,
    KEPT: `${places.records}-local/kept`,
    CONFLICTS: places.conflicts,
    ...Object.fromEntries(values.map(([name, value]) => [`OCF_RESKEY_${name}`, value])),
  };
  const proc = `/proc/${holder.pid}`;

  async function openNode(name: string, peer: string) {
    const root = `${proc}/root${top}/${name}`;
    const enter = [
      `--mount=${proc}/ns/mnt`,
      `--net=${proc}/ns/net`,
      `--pid=${proc}/ns/pid_for_children`,
      "unshare",
      "--uts",
      "chroot",
      `${top}/${name}`,
    ];
    /** Runs in the folder, if that exists. */
    const sh = async (script: string, ...args: string[]) => {
      const whole = `hostname ${name}; cd "$F" 2>/dev/null || cd /tmp; ${script}`;
      return (
        await run("nsenter", [...enter, "bash", "-ec", whole, "bash", ...args], { env: env as never })
      ).stdout.trim();
    };
    await sh(`mkdir -p "$F" ${places.records}; echo ${peer} >/etc/peer; echo ${id} >/etc/folder`);
    await writeFile(
      root + places.peers,
      JSON.stringify([{ node: peer, addresses: ["192.0.2.1"], hostKey: KEY, publicKey: KEY }]),
    );
    const progress = async (): Promise<Progress | undefined> =>
      JSON.parse(await readFile(root + places.progress, "utf8").catch(() => "[]"))[0];
    return {
      root,
      sh,
      progress,
      task: async (type: string, input: object) =>
        JSON.parse(await sh('node /agent.cjs "$@"', type, JSON.stringify({ id, ...input }))),
      request: async (request: string, input: object = {}) =>
        JSON.parse(
          (await sh(
            `python3 -IBS ${LIBRARY}/folder_server.py ${id} $1 <<<"$2"`,
            request,
            JSON.stringify(input),
          )) || "null",
        ),
      start: () =>
        sh(`cd /; mkdir ${places.runtime}; setsid node /agent.cjs >>/log 2>&1 </dev/null & echo $! >/pid`),
      /** As in a crash. */
      stop: () => sh(`kill -KILL -- -$(cat /pid); rm -r ${places.runtime}`),
      /** The resource agent's monitor, while systemd says that the rounds' unit waits for its restart. */
      monitor: () =>
        sh(`printf '#!/bin/sh\necho activating' >/usr/sbin/systemctl; chmod +x /usr/sbin/systemctl
          mkdir -p ${LIBRARY}/bin /usr/lib/understudy; ln -sf /usr/bin/node ${LIBRARY}/bin; ln -sf /agent.cjs /usr/lib/understudy
          /usr/lib/ocf/resource.d/understudy/synced-folder monitor`),
      /** Waits for a complete round that begins after now. */
      async synchronised() {
        const now = Number.parseFloat(await readFile("/proc/uptime", "utf8"));
        await until("a complete round", 60, async () => ((await progress())?.syncedAt ?? 0) > now).catch(
          async (cause) => {
            throw new Error(`${JSON.stringify(await progress())}\n${await sh("cat /log")}`, { cause });
          },
        );
      },
    };
  }

  const [alpha, bravo] = [await openNode("alpha", "bravo"), await openNode("bravo", "alpha")];
  const pairs = values
    .map(([name, value]) => `<nvpair id="${name}" name="${name}" value="${value}"/>`)
    .join("");
  await writeFile(
    alpha.root + CIB_FILE,
    `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/><nodes/><resources><group id="Web">
      <primitive id="Web-Sync" class="ocf" provider="understudy" type="synced-folder"><instance_attributes id="values">${pairs}</instance_attributes></primitive>
    </group></resources><constraints/></configuration><status/></cib>`,
  );
  /** The standbys that may take over. */
  const current = async () =>
    placementsIn(readCib(await readFile(alpha.root + CIB_FILE, "utf8")).configuration).get(id)?.placement
      .current;
  return { alpha, bravo, current };
}

export type SandboxNode = Awaited<ReturnType<typeof openSandbox>>["alpha"];
