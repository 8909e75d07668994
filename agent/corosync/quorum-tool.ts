import { ownName } from "@/agent/own-name";
import { runCommand } from "@/agent/run-command";
import type { QuorumDevice } from "@/protocol/cluster-view";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

export interface Quorum {
  /** Changes with each membership, such as "1.9". Missing if read by Corosync's libraries. */
  ringId?: string;
  quorate: boolean;
  expectedVotes: number;
  totalVotes: number;
  /** Votes that are needed; of two nodes in two-node mode, one. */
  needed: number;
  /** null: corosync.conf names none. */
  device: QuorumDevice | null;
}

/**
 * Whether those that are left may act when so many nodes with a vote each are lost at once. A witness goes on voting for
 * them.
 */
export const keepsQuorum = ({ totalVotes, needed }: Quorum, lost: number): boolean =>
  totalVotes - lost >= needed;

/** `corosync-quorumtool -s`: "Ring ID: 1.9", "Quorate: Yes", "Expected votes: 2", "Total votes: 2", "Quorum: 1". */
export function parseQuorumTool(output: string): Quorum {
  const value = (label: string) => output.match(new RegExp(`^${label}:\\s+(\\S+)`, "m"))?.[1];
  return {
    ringId: value("Ring ID") ?? "",
    quorate: value("Quorate") === "Yes",
    expectedVotes: Number(value("Expected votes") ?? 0),
    totalVotes: Number(value("Total votes") ?? 0),
    needed: Number(value("Quorum") ?? 0),
    device: readDevice(output),
  };
}

/**
 * The column of this node ("A,V,NMW": alive, votes, not master wins; "NR": not registered) and the row of the device,
 * whose votes stand behind its name while it gives none: "0  0  Qdevice (votes 1)".
 */
function readDevice(output: string): QuorumDevice | null {
  const flags = output.match(/^\s*\d+\s+\d+\s+(\S+)\s+.*\(local\)\s*$/m)?.[1]?.split(",");
  const row = output.match(/^\s*0\s+(\d+)\s+Qdevice(?: \(votes (\d+)\))?/m);
  if (!flags || !row) return null;
  return { alive: flags.includes("A"), casts: flags.includes("V"), votes: Number(row[2] ?? row[1]) };
}

/** If Corosync stops midway, the tool omits the votes, or prints arbitrary ones after a complaint. */
const isComplete = (output: string): boolean =>
  /^Total votes:/m.test(output) && !/^Unable to get node/m.test(output);

/** For waits. null: Corosync does not answer. */
export async function askQuorum(): Promise<Quorum | null> {
  try {
    // The exit code does not tell: 1 means an error in current versions, and "quorate" in older ones.
    const { stdout } = await runCommand("corosync-quorumtool", ["-s"], { accept: "any", timeoutMs: 3000 });
    return isComplete(stdout) ? parseQuorumTool(stdout) : null;
  } catch (thrown) {
    if (toProblem(thrown).code === "command.timeout") return null;
    throw thrown;
  }
}

/** @throws ProblemError `quorum.unknown` while Corosync does not answer */
export async function readQuorum(): Promise<Quorum> {
  const quorum = await askQuorum();
  if (!quorum) throw problemError({ code: "quorum.unknown", params: { node: ownName.now } });
  return quorum;
}

/** For waits: also false while Corosync does not answer. */
export const witnessVotes = async (): Promise<boolean> => (await askQuorum())?.device?.casts === true;
