import { writeFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { authorize } from "@/agent/ssh/authorized-keys";
import { temporaryFolder } from "@/agent/testing/files";
import { setPeers } from "@/features/storage/synced-folders/agent/folder-keys";
import { placesOf } from "@/features/storage/synced-folders/agent/places";
import { readPeers } from "@/features/storage/synced-folders/agent/unison";

vi.mock("@/agent/ssh/authorized-keys");
vi.mock("@/features/storage/synced-folders/agent/places");

it("stores the peers although one of them connects at once, and leaves an empty file", async () => {
  const records = temporaryFolder();
  const places = { peers: `${records}/peers`, knownHosts: `${records}/hosts`, runtime: `${records}/run` };
  vi.mocked(placesOf).mockReturnValue(places as never);
  vi.mocked(authorize).mockImplementation(async () => writeFileSync(places.peers, "", { flag: "a" }));
  const key = `ssh-ed25519 ${"A".repeat(68)}`;
  const peers = [{ node: "alpha", addresses: ["192.0.2.1"], hostKey: key, publicKey: key }];
  await setPeers("id", peers);
  expect(await readPeers("id")).toEqual(peers);
});
