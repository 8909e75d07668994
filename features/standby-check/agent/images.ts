import { hostname } from "node:os";
import { runCommand } from "@/agent/run-command";
import { MINUTE_MS } from "@/common/time-units";
import type { CopyRecord } from "@/features/standby-check/agent/copy-record";
import type { OwnerLink } from "@/features/standby-check/agent/owner-link";
import { systemctl } from "@/features/standby-check/agent/units";
import { bareId, type Image } from "@/features/standby-check/model/images";
import type { Inventory } from "@/features/standby-check/protocol-tasks";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: MINUTE_MS };

/** Only a registry can give an image a name with a digest. */
const hasTag = ({ name, id }: Image) => !name.includes("@") && !bareId(id).startsWith(bareId(name));
const referenceOf = (image: Image) => (hasTag(image) ? image.name : image.id);

/** The image that has this one's name here; null: none, or its engine does not run. */
export async function readImage(image: Image): Promise<Inventory["images"][number] | null> {
  try {
    const args = ["image", "inspect", "--format={{.Id}} {{.Size}}", "--", referenceOf(image)];
    const [id = "", bytes] = (await runCommand(image.engine, args, SLOW)).stdout.trim().split(" ");
    return { name: image.name, id: bareId(id), bytes: Number(bytes) };
  } catch (thrown) {
    if (toProblem(thrown).code === "command.timeout") throw thrown;
    return null;
  }
}

export async function copyImages(
  images: readonly Image[],
  owner: OwnerLink,
  record: CopyRecord,
): Promise<void> {
  for (const image of images) {
    const { engine, id, name } = image;
    if ((await readImage(image))?.id === bareId(id)) continue;
    if (engine === "docker") await systemctl("enable", "--now", "docker.service");
    const previousId = (await readImage(image))?.id ?? null;
    await record.note({ images: [{ ...image, previousId }, ...(record.changes.images ?? [])] });
    await owner.download({ ask: "image", id }, record.incoming, null);
    await runCommand(engine, ["load", "--quiet", `--input=${record.incoming}`], { timeoutMs: 0 });
    if (engine === "docker" && !(await readImage({ ...image, name: id })))
      throw problemError({ code: "standby.other-image-store", params: { name, node: hostname() } });
    if (hasTag(image)) await runCommand(engine, ["tag", "--", id, name], SLOW);
  }
}

export async function restoreImages(record: CopyRecord): Promise<void> {
  for (const { previousId, ...image } of record.changes.images ?? []) {
    if (((await readImage(image))?.id ?? null) === previousId) continue;
    await runCommand(
      image.engine,
      previousId ? ["tag", "--", previousId, image.name] : ["rmi", "--", referenceOf(image)],
      SLOW,
    );
  }
}
