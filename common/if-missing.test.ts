import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { ifMissing } from "@/common/if-missing";

const read = (path: string) => readFile(path, "utf8").catch(ifMissing(null));

it("gives the fallback for a file that does not exist", async () => {
  expect(await read("common/no-such-file")).toBeNull();
  expect(await read("package.json/below-a-file")).toBeNull();
});

it("throws if the path exists and cannot be read", async () => {
  await expect(read("common")).rejects.toMatchObject({ code: "EISDIR" });
});
