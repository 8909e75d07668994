import type { Lab, LabHost } from "@/lab/lab";

/** Lines of Pacemaker's log that explain how a cluster got into its state. */
const TELLING =
  /error: |Unexpected result|Actions: |State transition|is now (member|lost)|wants to fence|was terminated/;
const LINES = 40;

/** Status and logs of all nodes, for a failed test. The hosts are gone when somebody reads its result. */
export async function clusterEvidence(lab: Lab): Promise<string> {
  const told = await Promise.all(lab.hosts.map(evidenceOf));
  return told.filter(Boolean).join("\n");
}

async function evidenceOf(host: LabHost): Promise<string> {
  const ask = async (...argv: string[]) =>
    host.exec(argv, { timeoutMs: 5_000 }).then(
      ({ stdout, stderr }) => (stdout || stderr).trim(),
      (error: unknown) => String(error),
    );
  if (!(await host.running())) return `${host.name} is off`;
  const log = await ask("tail", "--lines=3000", "/var/log/pacemaker/pacemaker.log");
  const telling = log.split("\n").filter((line) => TELLING.test(line));
  if (telling.length === 0) return "";
  const status = await ask("crm_mon", "--one-shot", "--inactive", "--failcounts");
  const constraints = await ask("cibadmin", "--query", "--scope", "constraints");
  const corosync = await ask(
    "journalctl",
    "--unit=corosync",
    "--lines=15",
    "--no-pager",
    "--output=short-precise",
  );
  return [`--- ${host.name}`, status, constraints, ...telling.slice(-LINES), corosync].join("\n");
}
