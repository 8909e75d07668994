import { retry } from "@/common/poll";
import type { LabHost } from "@/lab/host";
import { installOffered } from "@/lab/install-offered";
import { ledgerAt, SLOW } from "@/lab/plain-server/ledger";

export const notesLedger = ledgerAt(8082, "/cgi-bin/notes");

const IMAGE = "localhost/notes:1";
const BUILD = "/root/notes";

const script = `#!/bin/busybox sh
printf 'Content-Type: text/plain\\r\\n\\r\\n'
[ "$REQUEST_METHOD" = POST ] || exec /bin/busybox ls /data
file="/data/\${QUERY_STRING#n=}"
echo note >"$file" && /bin/busybox sync "$file" /data && echo stored
`;

/** The root of a lab host is an overlay, which cannot carry another one. Hosts may not raise their limits. */
const engines = {
  podman: {
    packages: ["podman", "crun"],
    file: "/etc/containers/storage.conf",
    settings:
      '[storage]\ndriver = "vfs"\nrunroot = "/run/containers/storage"\ngraphroot = "/var/lib/containers/storage"\n',
    options: ["--cgroups=disabled", "--ulimit=nofile=1024", "--ulimit=nproc=1024"],
  },
  docker: {
    packages: ["docker.io"],
    file: "/etc/docker/daemon.json",
    settings: JSON.stringify({ iptables: false, bridge: "none", "storage-driver": "vfs" }),
    options: [],
  },
};

export const PODMAN_RUN = ["podman", "run", ...engines.podman.options].join(" ");

export async function installEngine(
  host: LabHost,
  engine: keyof typeof engines,
  others: string[],
): Promise<void> {
  const { packages, file, settings } = engines[engine];
  await host.writeFile(file, settings);
  await installOffered(host, [...packages, ...others]);
  if (engine === "docker") await host.run(["systemctl", "start", "docker"], SLOW);
}

/** The container `notes` with the volume `notes-data`. No unit runs it. */
export async function setUpNotes(host: LabHost, engine: keyof typeof engines = "podman"): Promise<void> {
  const { options } = engines[engine];
  await installEngine(host, engine, ["busybox-static"]);
  await host.writeFile(`${BUILD}/www/cgi-bin/notes`, script, 0o755);
  // The resource agents check a container by running /bin/true in it.
  for (const program of ["busybox", "true"])
    await host.run(["install", "-D", "/bin/busybox", `${BUILD}/bin/${program}`]);
  await host.run(["tar", "--create", `--file=${BUILD}.tar`, `--directory=${BUILD}`, "."]);
  const command = JSON.stringify("/bin/busybox httpd -f -p 8082 -h /www".split(" "));
  await host.run([engine, "import", `--change=CMD ${command}`, `${BUILD}.tar`, IMAGE], SLOW);
  const run = ["run", "--detach", "--name=notes", "--restart=always", "--network=host", "--stop-signal=KILL"];
  await host.run([engine, ...run, ...options, "--volume=notes-data:/data", IMAGE], SLOW);
  await retry(() => notesLedger.list(host.addresses.public), { withinMs: SLOW.timeoutMs, everyMs: 200 });
}
