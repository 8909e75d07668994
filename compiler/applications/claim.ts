import type { ApplicationKind } from "@/protocol/application-kind";
import type { Definition } from "@/protocol/definition";

/** The parts of an application that one feature knows. An application can have several claims: a disk and its remote site. */
export interface Claim {
  /** `promotable`: a promotable clone that no feature knows. */
  kind: ApplicationKind | "promotable";
  /** Identifies it among the claims of its kind. A rename of its objects must not change it. */
  id: string;
  /** The group that clients know first. */
  groups: string[];
  /** The resource that manages its data set. Missing: it has none. */
  data?: string;
  /** The resources that mount its data set. */
  mounts?: string[];
  /** Resources whose data may still lie outside all data sets. */
  otherMounts?: string[];
  product?: string;
  /** The port of its groups' addresses. */
  port?: number;
  readOnlyGroups?: string[];
  /** Two nodes that both use the data would destroy it. */
  needsFencing?: boolean;
  /**
   * What it cannot do without: a purpose, such as `mount` or `one-primary`, and the object that serves it now. A change must keep
   * every purpose served, or delete the whole claim.
   */
  essentials: Record<string, string | undefined>;
  /** The cluster notes under these names which copies may serve. A rename forgets that. */
  notedUnder?: string[];
  /** Without that note, it would also start on a node that has no copy. */
  startsEmpty?: boolean;
  /** Which copy is the source, in any notation. Only the feature's own operations may change it. */
  facts?: string;
  /** Only the feature's own operations may do this, because it needs work on the nodes. */
  reserved?: readonly ("create" | "delete")[];
}

export type FindClaims = (definition: Definition) => Claim[];

export const isSameClaim = (one: Claim, other: Claim): boolean =>
  one.kind === other.kind && one.id === other.id;

/** The claims of `claims` that `others` lacks. */
export const claimsMissingIn = (others: readonly Claim[], claims: readonly Claim[]): Claim[] =>
  claims.filter((claim) => !others.some((other) => isSameClaim(claim, other)));
