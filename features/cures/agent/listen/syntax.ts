import type { Edit, TextFile } from "@/features/cures/agent/edits";

export type Files = readonly [main: TextFile, ...included: TextFile[]];

/** How a program's configuration says where it listens. */
export interface Syntax {
  /** `*`: all. */
  addresses(files: Files, port: number): string[];
  /** `address` null: all. Throws if the change would do more than that. */
  edits(files: Files, port: number, address: string | null): Edit[];
}

export type Directive = Omit<Edit, "after"> & { groups: Partial<Record<string, string>> };

/** Matches of `pattern` outside what is `ignored`. */
export const directivesIn = (files: readonly TextFile[], pattern: RegExp, ignored = /#.*/g): Directive[] =>
  files.flatMap((file) =>
    [...file.text.replace(ignored, (text) => text.replace(/./g, " ")).matchAll(pattern)].map(
      ({ 0: { length }, index: at, groups = {} }) => ({
        file,
        at,
        before: file.text.slice(at, at + length),
        groups,
      }),
    ),
  );

export function plainAddress(written = "*"): string {
  const address = written.replace(/[[\]]|^-|::ffff:|%.*/g, "");
  return ["0.0.0.0", "::", "::*", "_default_", "all"].includes(address) ? "*" : address;
}

export const isLoopback = (address: string): boolean =>
  /^(127\.|::1$|localhost$|loopback-only$)/.test(address);
