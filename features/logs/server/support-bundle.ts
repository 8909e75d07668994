import { setImmediate as others } from "node:timers/promises";
import { strToU8, Zip, ZipDeflate } from "fflate";
import { DAY_MS } from "@/common/time-units";
import { compile } from "@/compiler/compile";
import { LOG_LINES_MAX, logFilterSchema } from "@/features/logs/protocol";
import { logsAsText } from "@/features/logs/server/logs-as-text";
import { maskedJson } from "@/features/logs/server/mask-secrets";
import { clusterMask, type LogParts, readClusterLogs } from "@/features/logs/server/read-cluster-logs";
import type { HistoryEntry } from "@/protocol/history";
import type { FeatureParts } from "@/server/feature-parts";
import { readHistory } from "@/server/history/history-entries";
import { readRevisions } from "@/server/http/stored-records";

const HISTORY_MS = 7 * DAY_MS;
const HISTORY_PAGE = 1000;
const HISTORY_MAX = 10_000;

export type SupportParts = LogParts & Pick<FeatureParts, "database" | "live" | "version">;
type Cluster = ReturnType<LogParts["clusters"]["require"]>;

/** The files of a cluster's support bundle: name → text. Secrets are masked by name, by value and by form. */
export async function supportFiles(parts: SupportParts, cluster: Cluster): Promise<Record<string, string>> {
  const { clusters, database, live } = parts;
  const { definition, id } = cluster;
  const mask = await clusterMask(clusters, cluster);
  const json = (values: unknown) => maskedJson(values, mask);
  const { corosyncConf, configuration } = compile(definition, "masked");
  const servers = definition.nodes.flatMap(({ serverId }) => live.current.servers[serverId] ?? []);
  const logs = await Promise.all(
    definition.nodes.map(async ({ name: node }) => {
      const filter = logFilterSchema.parse({ node, level: "info", limit: LOG_LINES_MAX });
      return [`logs/${node}.txt`, logsAsText(await readClusterLogs(parts, cluster, filter))] as const;
    }),
  );
  const versions = {
    console: parts.version,
    node: process.version,
    servers: servers.map(({ hostname, greeting, report }) => ({
      hostname,
      agent: greeting,
      system: report?.os,
      packages: report?.packages,
    })),
  };
  return {
    "README.txt": readme(definition.name),
    ...Object.fromEntries(logs),
    "configuration/corosync.conf": mask(corosyncConf),
    "configuration/cib.xml": mask(configuration),
    "configuration/revisions.json": json(await readRevisions(database, id)),
    "state/cluster.json": json(live.current.clusters[id]),
    "state/servers.json": json(servers),
    "history.json": json(await lastDays(database, id)),
    "versions.json": json(versions),
  };
}

/** Newest first. */
async function lastDays(database: FeatureParts["database"], id: string): Promise<HistoryEntry[]> {
  const entries: HistoryEntry[] = [];
  let before: string | undefined;
  do {
    const page = await readHistory(
      database,
      id,
      { from: Date.now() - HISTORY_MS },
      { before, limit: HISTORY_PAGE },
    );
    entries.push(...page.entries);
    before = page.next ?? undefined;
  } while (before !== undefined && entries.length < HISTORY_MAX);
  return entries;
}

const readme = (name: string) => `Support bundle of the cluster ${name}, ${new Date().toISOString()}

logs/           the newest lines of each node; a node that did not answer is named there
configuration/  corosync.conf and CIB as decided in the console, and who changed them
state/          the cluster and its servers as the console knows them
history.json    events and operations of the last 7 days, newest first
versions.json   console, agents and cluster software

Passwords, keys and tokens are masked. Names and addresses are not. Read it before you give it away.
`;

/** A ZIP of these files. Between them the console does its other work. */
export async function archive(files: Record<string, string>): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  for (const [name, text] of Object.entries(files)) {
    const entry = new ZipDeflate(name);
    zip.add(entry);
    entry.push(strToU8(text), true);
    await others();
  }
  zip.end();
  return new Uint8Array(Buffer.concat(chunks));
}
