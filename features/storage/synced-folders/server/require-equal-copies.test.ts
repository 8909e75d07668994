import { expect, it } from "vitest";
import { folderSettingsSchema } from "@/features/storage/synced-folders/protocol";
import { requireEqualCopies } from "@/features/storage/synced-folders/server/require-equal-copies";
import { runWith } from "@/features/storage/testing/operation";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { participantsOf } from "@/server/operations/engine/commander";

function compareWith(
  onBeta: { count: number; buckets: string[]; changedAt?: number },
  serving: string | null = null,
) {
  return requireEqualCopies(
    runWith((node) => (node === "alpha" ? { count: 3, buckets: ["new"], changedAt: 20 } : onBeta)),
    participantsOf(sampleDefinition),
    folderSettingsSchema.parse({ directory: "/srv/web" }),
    serving,
  );
}

it("a deleted folder does not come back while an old copy could become its source (L7)", async () => {
  await expect(compareWith({ count: 3, buckets: ["old"] })).rejects.toThrow(/different files in \/srv\/web/);
});

it("it comes back if the other copy is equal or empty", async () => {
  await expect(compareWith({ count: 3, buckets: ["new"] })).resolves.toBeUndefined();
  await expect(compareWith({ count: 1, buckets: ["empty"] })).resolves.toBeUndefined();
});

it("the refusal names the node with the latest change, if the times tell", async () => {
  const old = { count: 3, buckets: ["old"] };
  await expect(compareWith({ ...old, changedAt: 10 })).rejects.toThrow(
    /alpha has the file that was changed last/,
  );
  await expect(compareWith({ ...old, changedAt: 30 })).rejects.toThrow(/beta has the file/);
  await expect(compareWith({ ...old, changedAt: 30 }, "alpha")).rejects.toThrow(
    /the node with the newest files/,
  );
  for (const changedAt of [20, undefined])
    await expect(compareWith({ ...old, changedAt })).rejects.toThrow(/the node with the newest files/);
});
