import { type DefinedDatabase, databasesOf } from "@/features/database-replication/compiler/with-database";
import {
  ASYNCHRONOUS_LOSS_SECONDS,
  type CopyReport,
  type ReplicatedDatabase,
} from "@/features/database-replication/protocol";
import { phrase } from "@/protocol/phrase";
import type { StatePart } from "@/server/clusters/state-parts";

/** `role`: according to Pacemaker; null: the database does not run there. */
export interface Witnessed {
  node: string;
  role: "primary" | "standby" | "unknown" | null;
  report: CopyReport | null;
}

export const databasesPart: StatePart<ReplicatedDatabase[]> = (definition, { nodes, chosen }) => {
  const state = databasesOf(definition).map((database) =>
    concludeDatabase(
      database,
      nodes.map(({ host, definition: { name: node } }): Witnessed => {
        const report = host?.databases?.find(({ engine }) => engine === database.engine) ?? null;
        if (!chosen) return { node, report, role: "unknown" };
        const instance = chosen.pacemaker.resources.find(
          (each) => each.name === database.name && each.nodes.includes(node),
        );
        return {
          node,
          report,
          role: instance ? (instance.role === "promoted" ? "primary" : "standby") : null,
        };
      }),
    ),
  );
  const exposed = state.find((each) => each.state === "alone" || each.state === "no-primary");
  return {
    state,
    degraded: exposed ? phrase("reason.database-alone", { database: exposed.name }) : null,
    nextFailureCosts: exposed !== undefined,
    dataGaps: state
      .filter((each) => each.state === "alone" || each.state === "protected")
      .flatMap(({ name: database, groups, copies, primary }) =>
        copies
          .filter(({ node, canTakeOver }) => node !== primary && !canTakeOver)
          .flatMap(({ node }) =>
            groups.map((group) => ({
              group,
              node,
              reason: phrase("reason.database-behind", { node, database }),
            })),
          ),
      ),
  };
};

/** A standby counts only if Pacemaker, the primary and the standby itself agree. */
export function concludeDatabase(database: DefinedDatabase, nodes: readonly Witnessed[]): ReplicatedDatabase {
  const primary = nodes.find(({ role }) => role === "primary");
  const leading = primary?.report?.role === "primary" ? primary.report : null;
  const copies = nodes.map(({ node, role, report }) => {
    const seen = leading?.standbys.find((each) => each.node === node);
    const isOutdated = role === null || (role === "primary") !== (report?.role === "primary");
    return {
      node,
      report: isOutdated ? null : report,
      canTakeOver: Boolean(!isOutdated && seen?.isGranted && report?.isEligible),
      lagSeconds: seen?.lagSeconds ?? null,
      lagBytes: seen?.lagBytes ?? null,
      logBytes: seen?.logBytes ?? null,
    };
  });
  const stateOf = (): ReplicatedDatabase["state"] => {
    if (copies.some(({ canTakeOver }) => canTakeOver)) return "protected";
    if (nodes.every(({ role }) => role === null)) return "offline";
    if (nodes.some(({ role, report }) => role === "unknown" || (role && !report))) return "unknown";
    if (primary) return leading ? "alone" : "unknown";
    return nodes.some(({ role, report }) => role && report?.isEligible) ? "unknown" : "no-primary";
  };
  const state = stateOf();
  const loss = database.mode === "synchronous" && leading?.isSynchronous ? 0 : ASYNCHRONOUS_LOSS_SECONDS;
  return {
    ...database,
    state,
    primary: primary?.node ?? null,
    lossSeconds: state === "protected" ? loss : null,
    copies,
  };
}
