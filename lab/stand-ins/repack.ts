/** One RPM of a stand-in. */
export interface Repack {
  name: string;
  /** Installed Debian packages. The first gives the version. */
  debian: [string, ...string[]];
  /** Where its files come from; default: the Debian packages. With "none" they stay in the root, and belong to no RPM. */
  files?: "none" | "pacemaker-build";
  /** Patterns for paths, which have no leading slash. */
  only?: string;
  without?: string;
  /** The start of a path in Debian → its start here. Applied in this order. */
  moved?: Record<string, string>;
  /** Further files with their text. One that begins with `#!` is a program. */
  written?: Record<string, string>;
  /** Further links with their targets. */
  links?: Record<string, string>;
  epoch?: number;
  requires?: string[];
  provides?: string[];
  /** `folder` belongs to the account in the vendors' packages, but not in Debian's. */
  account?: { user: string; group: string; folder?: string };
  /** An update restarts this unit if it runs. */
  restarts?: string;
}

/** Gives a name to something that the root has. */
export const named = (name: string, debian = name, ...provides: string[]): Repack => ({
  name,
  debian: [debian],
  files: "none",
  provides,
});
export const same = (name: string): Repack => ({ name, debian: [name] });
