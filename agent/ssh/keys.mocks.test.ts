import { readFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { readKeyType } from "@/agent/ssh/key-type";
import { makeKey } from "@/agent/ssh/keys";
import { temporaryFolder } from "@/agent/testing/files";

vi.mock("@/agent/ssh/key-type");
vi.mock("@/agent/while-locked", () => ({ whileLocked: (_name: string, work: () => unknown) => work() }));

it("a key is replaced only when SSH refuses it, and the old one is kept", async () => {
  const file = `${temporaryFolder()}/site`;
  function keyWhenAllowed(type: "ed25519" | "ecdsa") {
    vi.mocked(readKeyType).mockResolvedValue(type);
    return makeKey(file);
  }

  const first = await keyWhenAllowed("ed25519");
  const secret = await readFile(file, "utf8");
  expect(await keyWhenAllowed("ed25519")).toBe(first);

  const second = await keyWhenAllowed("ecdsa");
  expect(second).toMatch(/^ecdsa-/);
  expect(await readFile(`${file}.ed25519`, "utf8")).toBe(secret);
  expect(await keyWhenAllowed("ed25519")).toBe(second);
});
