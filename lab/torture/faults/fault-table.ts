/**
 * Every fault that the torture knows, in the words of the report. What it may do to the service is what its invariants
 * are held against; how it is made is in the other files of this folder.
 */

/** What clients may notice: nothing; a takeover or restart within the promise; an outage as long as the fault lasts. */
export type Interruption = "none" | "takeover" | "while-it-lasts";

export interface FaultDescription {
  /** Its number in the list of faults. */
  code: string;
  words: string;
  /** How long it is kept up before it is undone, ms. */
  holdMs: number;
  /** `holdMs` is for a token of one second, and scales with the cluster's. */
  followsToken?: true;
  /** By whether the host it is made on owns the group. */
  interrupts: { owner: Interruption; standby: Interruption };
  /** The one network of the two between the hosts that it takes away; both together part them. */
  cuts?: "private" | "public";
  /** Made on the cluster, console or switch as a whole: a target means nothing. */
  whole?: true;
  /** Nothing of the host it is made on can report while it lasts. */
  silences?: true;
  /** The host it is made on has no part in the cluster while it lasts: it can neither serve nor take over. */
  disables?: true;
  /** Shows only when something is to be fenced: always paired with a fault that makes a node disappear. */
  needsLostNode?: true;
  /** The host can record nothing meanwhile, so its history may have gaps. */
  stopsRecording?: true;
}

type Traits = Omit<FaultDescription, "code" | "words" | "holdMs">;

const fault = (code: string, holdMs: number, words: string, traits: Traits): FaultDescription => ({
  code,
  holdMs,
  words,
  ...traits,
});

const unnoticed: Traits = { interrupts: { owner: "none", standby: "none" } };
const ownerFails: Traits = { interrupts: { owner: "takeover", standby: "none" } };
const anyTakeover: Traits = { interrupts: { owner: "takeover", standby: "takeover" } };
const outage: Traits = { interrupts: { owner: "while-it-lasts", standby: "while-it-lasts" } };

const nodeLost: Traits = { ...ownerFails, disables: true };
const nodeFrozen: Traits = { ...nodeLost, silences: true };
const agentSilent: Traits = { ...unnoticed, silences: true };
const privateCut: Traits = { ...unnoticed, cuts: "private" };
const wholeUnnoticed: Traits = { ...unnoticed, whole: true };
const wholeOutage: Traits = { ...outage, whole: true };
const badSwitch: Traits = { ...wholeOutage, needsLostNode: true };
const moved: Traits = { ...anyTakeover, whole: true };

/** A seed chooses by the order of these rows. */
const faultTable = {
  quiet: fault("–", 6000, "nothing at all", wholeUnnoticed),

  crash: fault("F1", 3000, "the host crashes: all its processes end", nodeLost),
  "power-cut": fault("F2", 1000, "all hosts lose their power for a second", wholeOutage),
  "freeze-half-token": fault("F3", 500, "the host stands still for half a token", {
    followsToken: true,
    interrupts: { owner: "while-it-lasts", standby: "none" },
  }),
  "freeze-two-tokens": fault("F3", 2000, "the host stands still for two tokens", nodeFrozen),
  "freeze-twenty-tokens": fault("F3", 20_000, "the host stands still for twenty tokens", nodeFrozen),
  "stop-corosync": fault("F4", 5000, "corosync is stopped (SIGSTOP)", nodeLost),
  "stop-pacemakerd": fault("F4", 6000, "pacemakerd is stopped (SIGSTOP)", unnoticed),
  "stop-controller": fault("F4", 6000, "pacemaker-controld is stopped (SIGSTOP)", nodeLost),
  "stop-agent": fault("F4", 6000, "our agent is stopped (SIGSTOP)", agentSilent),
  "kill-corosync": fault("F5", 3000, "corosync is killed", nodeLost),
  "kill-pacemakerd": fault("F5", 3000, "pacemakerd is killed", ownerFails),
  "kill-controller": fault("F5", 3000, "pacemaker-controld is killed", ownerFails),
  "kill-agent": fault("F5", 2000, "our agent is killed", unnoticed),
  "kill-service": fault("F6", 2000, "the service is killed", ownerFails),
  "hang-service": fault("F7", 8000, "the service hangs: it accepts and never answers", ownerFails),
  "out-of-memory": fault("F8", 4000, "the host runs out of memory", ownerFails),
  "host-disk-full": fault("F9", 5000, "the host's disk is full, /var with it", {
    ...ownerFails,
    stopsRecording: true,
  }),
  "service-disk-full": fault("F9", 3000, "the service's disk is full", wholeOutage),
  "starve-cpu": fault("F11", 5000, "the host gets a twentieth of a processor", outage),

  "heartbeat-cable": fault("F13", 5000, "the private cable is pulled", privateCut),
  "all-cables": fault("F14", 6000, "all cables that carry the heartbeat are pulled", outage),
  "client-cable": fault("F15", 5000, "the clients' cable is pulled", { ...ownerFails, cuts: "public" }),
  partition: fault("F16", 7000, "the hosts lose each other, both ways", anyTakeover),
  "one-way-loss": fault(
    "F17",
    6000,
    "nothing of the host reaches the others, all of theirs reaches it",
    anyTakeover,
  ),
  "loss-1": fault("F18", 6000, "1 % of the frames between hosts are lost", wholeUnnoticed),
  "loss-5": fault("F18", 6000, "5 % of the frames between hosts are lost", wholeUnnoticed),
  "loss-20": fault("F18", 6000, "20 % of the frames between hosts are lost", wholeOutage),
  flapping: fault("F19", 8000, "the private cable comes and goes every 0.5 s", privateCut),
  "flapping-for-a-minute": fault(
    "F19",
    60_000,
    "the private cable comes and goes every 0.5 s for a minute",
    privateCut,
  ),

  "fencing-slow": fault("F20", 10_000, "the power switch takes 3 s", badSwitch),
  "fencing-very-slow": fault("F20", 35_000, "the power switch takes 30 s", badSwitch),
  "fencing-fails": fault("F21", 9000, "the power switch refuses", badSwitch),
  "fencing-lies": fault("F22", 8000, "the power switch says done and does nothing", badSwitch),

  "cut-agent": fault("F23", 6000, "our agent is cut off from the console", agentSilent),
  "kill-console": fault("F23", 4000, "the console is killed, its database with it", wholeUnnoticed),
  "pause-console": fault("F23", 5000, "the console stands still", wholeUnnoticed),
  "kill-database": fault("F23", 2000, "the console's database is killed", wholeUnnoticed),
  "pause-database": fault("F23", 5000, "the console's database stands still", wholeUnnoticed),
  "two-administrators": fault(
    "F24",
    3000,
    "two administrators move the group to different nodes at once",
    moved,
  ),
  "move-group": fault("F24", 3000, "an administrator moves the group, whatever else happens", moved),
};

export type FaultId = keyof typeof faultTable;
export const faultIds = Object.keys(faultTable) as FaultId[];
export const describeFault = (id: FaultId): FaultDescription => faultTable[id];

/** After these a node is gone for the others: what the fencing faults need. */
export const losesNode = [
  "crash",
  "freeze-twenty-tokens",
  "partition",
  "kill-corosync",
] as const satisfies FaultId[];

/** Not on hosts that share one kernel with the machine, and why. */
export const notHere: { code: string; words: string; because: string }[] = [
  {
    code: "F2",
    words: "unsynced data is lost in a power cut",
    because: "the hosts' page cache is the machine's own and outlives them",
  },
  {
    code: "F10",
    words: "a disk stalls",
    because:
      "the kernel has no device mapper, and what waits for a frozen file system cannot be killed: it would hold up the machine",
  },
  {
    code: "F12",
    words: "a clock jumps by an hour",
    because: "the hosts share the machine's clock, which is never set",
  },
];
