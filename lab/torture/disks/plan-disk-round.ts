import { type DiskFaultName, diskFaults } from "@/lab/torture/disks/disk-faults";
import { oneOf, randomOf, type Target, targets } from "@/lab/torture/plan";

export interface PlannedDiskFault {
  fault: DiskFaultName;
  on: Target;
}

const singles = (Object.keys(diskFaults) as DiskFaultName[])
  .flatMap((fault) => targets.map((on): PlannedDiskFault => ({ fault, on })))
  .filter(({ fault, on }) => on === "owner" || !["full-disk", "partition"].includes(fault));

const remaps = ({ fault }: PlannedDiskFault) => fault === "device-errors" || fault === "slow-disk";
/** A fault that ends a node comes last, because the node could not take another. */
const pairs = singles
  .filter(({ fault }) => fault !== "crash" && fault !== "partition")
  .flatMap((first) =>
    singles
      .filter(
        (second) =>
          first.fault !== second.fault && !(first.on === second.on && remaps(first) && remaps(second)),
      )
      .map((second) => [first, second]),
  );

/** The owner writes alone, then crashes. Only fencing keeps the old copy out of use. */
const writtenAlone: PlannedDiskFault[] = [
  { fault: "replication-cable", on: "standby" },
  { fault: "crash", on: "owner" },
];

/** The faults of a round, counted from 1: the worst pair, then each fault alone, then pairs chosen by the seed. */
export function planDiskRound(seed: number, number: number): PlannedDiskFault[] {
  const fixed = [writtenAlone, ...singles.map((single) => [single])];
  return fixed[number - 1] ?? oneOf(pairs, randomOf(seed, number));
}
