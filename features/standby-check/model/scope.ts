import {
  MADE_BY_PACKAGES,
  MAIL_FOLDERS,
  OF_THE_SERVER,
  SHARED_FOLDERS,
} from "@/features/standby-check/model/layouts";
import type { Scope } from "@/features/standby-check/protocol-tasks";
import { isInDirectory } from "@/protocol/unmounted-data";

/** Everything that Understudy writes on a node has its name. */
const OURS = /understudy/;
/** Of editors, package managers and interpreters. */
const LEFTOVER = /(~|\.swp|\.pid|\.rpm(new|save)|\.\w+-(old|dist))$|\/__pycache__(\/|$)/;

/** It has our name, but none of our usual forms, so it may be the administrator's. */
export const isOursByName = (path: string): boolean =>
  OURS.test(path) && !/^\/(etc|run|usr|var\/lib)\/(.*\/)?understudy(\/|$)|\.(co?nf|service)$/.test(path);

export const isOfTheServer = (path: string): boolean =>
  /\/\.ssh(\/|$)/.test(path) ||
  OURS.test(path) ||
  MADE_BY_PACKAGES.includes(path) ||
  OF_THE_SERVER.some((own) => isInDirectory(path, own));

/** Making this folder equal on two servers would change more than one service. */
export const isShared = (path: string): boolean =>
  SHARED_FOLDERS.includes(path) || OF_THE_SERVER.some((own) => own.startsWith(`${path}/`));

/** The outermost first. */
export const parentsOf = (path: string): string[] =>
  [...path.matchAll(/(?!^)\//g)].map(({ index }) => path.slice(0, index));

export interface Root {
  path: string;
  /** false: only the folder itself counts. */
  hasContent: boolean;
}

export interface Selection {
  roots: Root[];
  isLeftOut(path: string): boolean;
  hasNumericOwner(path: string): boolean;
}

/** The files of a service. Console, owner and standby each derive them by themselves. */
export function selectFiles({ needs, except }: Scope): Selection {
  const isBarred = (path: string) => isOfTheServer(path) || except.some((each) => isInDirectory(path, each));
  const emptyFolders = [...new Set(needs.emptyFolders)].filter((path) => !isBarred(path) && !isShared(path));
  const inner = [...MAIL_FOLDERS, ...needs.files.flatMap((file) => file.except ?? [])];
  const isLeftOut = (path: string) =>
    isBarred(path) || LEFTOVER.test(path) || inner.some((each) => isInDirectory(path, each));
  const named = new Set(
    needs.files.map(({ path }) => path).filter((path) => !isLeftOut(path) && !isShared(path)),
  );
  const outermost = [...named].filter((path) => !parentsOf(path).some((parent) => named.has(parent)));
  const mounted = needs.containers?.flatMap(({ mountedFiles }) => mountedFiles) ?? [];
  return {
    roots: [
      ...outermost.map((path) => ({ path, hasContent: true })),
      ...emptyFolders.filter((path) => !named.has(path)).map((path) => ({ path, hasContent: false })),
    ],
    isLeftOut,
    hasNumericOwner: (path) => mounted.some((each) => isInDirectory(path, each)),
  };
}

export const isSelected = ({ roots, isLeftOut }: Selection, path: string): boolean =>
  !/\/\.{0,2}(\/|$)/.test(path) &&
  roots.some(
    (root) => root.path === path || (root.hasContent && isInDirectory(path, root.path) && !isLeftOut(path)),
  );
