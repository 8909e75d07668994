import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { Danger } from "@/compiler/safety/danger";
import { foldersOf } from "@/features/storage/synced-folders/compiler/folders";
import { overlap } from "@/features/storage/synced-folders/compiler/paths";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";

/** As the kernel reads it, apart from links. The root is empty. */
const normalised = (path: string): string =>
  path.split("/").reduce((done, name) => {
    if (name === "..") return done.slice(0, Math.max(0, done.lastIndexOf("/")));
    return name === "" || name === "." ? done : `${done}/${name}`;
  }, "");

/** The resources that mount a file system at, above or below the path. */
export const disksOverlapping = (definition: Definition, path: string) =>
  groupsOf(definition)
    .flatMap(({ resources }) => resources)
    .flatMap(({ name: disk, type, parameters: { directory } }) =>
      type.endsWith(":Filesystem") && directory ? [{ disk, mountPoint: normalised(directory) }] : [],
    )
    .filter(({ mountPoint }) => overlap(path, mountPoint));

/** Folders that overlap a cluster's file system or each other, whichever came first (L1). */
export const folderDangers = (definition: Definition): Danger[] =>
  foldersOf(definition).flatMap(({ settings: { directory: path } }, index, all) => [
    ...disksOverlapping(definition, path).map(
      ({ disk, mountPoint }): Danger => ({
        phrase: phrase("safety.folder-on-disk", { path, disk }),
        key: `folder ${path} disk ${mountPoint}`,
        at: { object: disk, fields: { directory: "value.used-by-other" } },
      }),
    ),
    ...all
      .slice(0, index)
      .map(({ settings }) => settings.directory)
      .filter((other) => overlap(path, other))
      .map((other) => ({
        phrase: phrase("safety.folders-overlap", { path, other }),
        key: `folders ${[path, other].sort().join(" ")}`,
      })),
  ]);
