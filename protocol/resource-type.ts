/**
 * How a resource brings its address to a node. `lan`: it adds the address to an adapter and announces it with ARP. `shared`: several
 * nodes of a LAN have the address at the same time. `hosted`: the cluster's hosting moves it.
 */
export type AddressKind = "lan" | "shared" | "hosted";

/** What the platform needs to know about a resource agent of a feature. */
export interface ResourceType {
  /** The standard type that runs the same program. Its claims, its process and its questions in forms apply. */
  usualType?: string;
  /** How a resource with these parameters brings the address `ip`, which it claims; null: it brings none. */
  address?(parameters: Readonly<Record<string, string>>): AddressKind | null;
  /** Parameters that forms ask for first (components/forms/first-questions.ts). */
  questions?: readonly { parameter: string; label: string; placeholder?: string }[];
}
