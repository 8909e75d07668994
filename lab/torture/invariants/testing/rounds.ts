import type { SwitchLog } from "@/lab/power-outlets";
import type {
  ClusterWord,
  ConsoleWord,
  Holding,
  MadeFault,
  RoundRecord,
  ServiceLife,
  ViewSample,
  Write,
} from "@/lab/torture/records";

export const fault = (id: MadeFault["fault"], made: Partial<MadeFault> = {}): MadeFault => ({
  fault: id,
  host: "alpha",
  owned: true,
  from: 1000,
  to: 5000,
  ...made,
});
export const life = (host: string, from: number, to: number): ServiceLife => ({
  host,
  boot: "1",
  begun: String(from),
  from,
  to,
  tokens: 2,
});
export const held = (what: Holding["what"], host: string, from: number, to: number): Holding => ({
  what,
  host,
  from,
  to,
});
/** A log in which the cluster asks the switch to turn one host off. */
export const off = (plug: string, at: number): SwitchLog => [{ plug, action: "off", by: "request", at }];
/** One write per 100 ms; those sent within `gap` get no answer. */
export const writes = (to: number, gap: [number, number] = [0, 0]): Write[] =>
  Array.from({ length: to / 100 }, (_, i) => {
    const asked = i * 100;
    return { number: i + 1, asked, answered: asked > gap[0] && asked < gap[1] ? null : asked + 5 };
  });
export const word = (
  owner: string | null,
  bravo: Partial<ClusterWord["nodes"][string]> = {},
): ClusterWord => ({
  nodes: {
    alpha: { online: true, unclean: false, pending: false, fencing: false },
    bravo: { online: true, unclean: false, pending: false, fencing: false, ...bravo },
  },
  owners: owner ? [owner] : [],
});
export const said = (owner: string | null, bravo = "up", service = "online"): ConsoleWord => ({
  nodes: { alpha: "up", bravo },
  owner,
  service,
  fencings: [],
});
export const view = (at: number, console: ConsoleWord | null, cluster: ClusterWord): ViewSample => ({
  at,
  console,
  cluster: { alpha: cluster, bravo: cluster },
});

/** A round without faults. */
export const calm: RoundRecord = {
  from: 0,
  began: 1_000_000,
  undone: 5000,
  healthy: 6000,
  to: 6000,
  promiseMs: 3000,
  faults: [],
  stalls: [],
  switched: [],
  refused: [],
  events: [],
  operations: [],
  remains: [],
  fencing: { condemned: [], failed: [] },
  holdings: [
    held("power", "alpha", 0, 6000),
    held("power", "bravo", 0, 6000),
    held("address", "alpha", 0, 6000),
  ],
  lives: [life("alpha", -5000, 6000)],
  writes: writes(6000),
  ledger: writes(6000).map(({ number }) => number),
  views: [view(1000, said("alpha"), word("alpha")), view(2200, said("alpha"), word("alpha"))],
};
