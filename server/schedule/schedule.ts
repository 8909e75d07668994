import type { OperationRequest, OperationType } from "@/protocol/operation";
import type { PhraseCode } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** How a feature describes its timed work to the scheduler. The feature stores that work itself. */
export interface Schedule {
  plans?: Plans;
  /** The duties that are due now. */
  duties?(now: number): Duty[] | Promise<Duty[]>;
  /** Called in every round, to follow work that has started. All schedules wait for it, so it must be short. */
  follow?(): void | Promise<void>;
}

/** A feature names its kind of plans by two texts: `attention.dropped-KIND` and `attention.not-run-KIND`. */
export type PlanKind = KindIn<PhraseCode, "dropped"> & KindIn<PhraseCode, "not-run">;
type KindIn<Code, Notice extends string> = Code extends `attention.${Notice}-${infer Kind}` ? Kind : never;

/** One kind of work that users plan. */
export interface Plans {
  kind: PlanKind;
  /** Its creator must keep the role for this operation. */
  needs: OperationType;
  creators(): Promise<Creator[]>;
  /** Deletes what this creator has planned and has not begun. Returns how many. */
  drop(creator: Creator): Promise<number>;
  /** The work whose time has come and that is not closed, the earliest first. */
  due(now: number): Promise<DueWork[]>;
}

/** A user or token with work planned in a cluster. */
export interface Creator {
  clusterId: string;
  by: string;
}

export interface DueWork extends Creator {
  /** Name of its object, if that is not the cluster. */
  subject?: string;
  at: number;
  /** From this time on, it is skipped. */
  latestStart: number;
  /**
   * The operation that `start` requests. If it exists, the work has started; if it fails, the scheduler reports that.
   * Absent: the feature does both itself.
   */
  operationId?: string;
  /** Why it cannot run. It is skipped without waiting. */
  obstacle?: Phrase | null;
  /** What it waits for besides its cluster, worded as the reason for a skip. */
  waitsFor?: Phrase | null;
  /** `request` has the rights that the creator has now. @throws ProblemError */
  start(request: (operation: OperationRequest) => Promise<unknown>): Promise<unknown>;
  /** Records that it has started, or why it was skipped. Afterwards it is no longer due. */
  close(skipped: Phrase | null): Promise<unknown>;
}

/** Work of the console itself. It needs no user's rights and is never skipped: it stays due until it is done. */
export interface Duty {
  /** null: it waits for no cluster. */
  clusterId: string | null;
  start(): Promise<unknown>;
}
