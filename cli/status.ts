import type { Cluster, State } from "@/cli/console";

/** The clusters as text: attention items, nodes, and groups with their owners. */
export function statusText(state: State, clusters: Cluster[]): string {
  const lost = state.database === "down" ? ["The console's database is down.", ""] : [];
  const own = state.attention.length > 0 ? ["Console", ...attentionLines(state.attention), ""] : [];
  if (clusters.length === 0) return [...own, "This token sees no cluster."].join("\n");
  return [...lost, ...own, ...clusters.flatMap((cluster) => [...clusterLines(cluster), ""])]
    .join("\n")
    .trimEnd();
}

function clusterLines({ name, state, reason, nodes, groups, attention }: Cluster): string[] {
  return [
    `${name}: ${state}${reason ? ` (${reason.fallback})` : ""}`,
    ...attentionLines(attention),
    ...table([
      ["node", "state", ""],
      ...Object.values(nodes).map((node) => [node.name, node.state, node.reason?.fallback ?? ""]),
    ]),
    ...table([
      ["group", "state", "owner", ""],
      ...Object.values(groups).map((group) => [
        ...[group.name, group.state, group.owner ?? (group.nodes.join(" ") || "-")],
        group.reason?.fallback ?? "",
      ]),
    ]),
  ];
}

/** Attention items, worst first, each with its causes or its acknowledgement, and with its consequences indented below it. */
function attentionLines(items: Cluster["attention"], cause?: string): string[] {
  return items
    .filter(({ causedBy }) => causedBy === cause)
    .flatMap(({ id, level, phrase, causes, steps = [], acknowledged }) => [
      `  ${level === "down" ? "DOWN" : level === "at-risk" ? "RISK" : "note"}  ${phrase.fallback}`,
      ...(acknowledged
        ? [`        acknowledged by ${acknowledged.by}: ${acknowledged.reason}`]
        : causes.map((each) => `        ${each.fallback}`)),
      ...steps.map((step) => `        ${step.state}: ${step.phrase.fallback}`),
      ...(cause === undefined ? attentionLines(items, id).map((line) => `      ${line}`) : []),
    ]);
}

/** Columns under their headings, each as wide as its widest cell. */
function table(rows: string[][]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return rows.map((row) =>
    `  ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join("  ")}`.trimEnd(),
  );
}
