import { expect, it } from "vitest";
import { followedPeers } from "@/features/storage/synced-folders/model/followed-peers";

const keys = (node: string, age = "old") => ({ node, hostKey: `${age} host`, publicKey: `${age} key` });
const known = ["b", "evicted"].map((node) => ({ ...keys(node), addresses: ["10.0.1.2", "10.0.0.2"] }));
const b = { name: "b", addresses: { public: "10.0.0.2", private: "10.0.1.2" } };

it("an evicted node is dropped, and the others stay as they are (L5)", () =>
  expect(followedPeers(known, [b], [])).toEqual([known[0]]));

it("a changed address replaces the old one", () =>
  expect(
    followedPeers(known, [{ ...b, addresses: { ...b.addresses, public: "10.9.0.2" } }], []),
  ).toMatchObject([{ addresses: ["10.0.1.2", "10.9.0.2"] }]));

it("added and replaced servers get their published keys", () => {
  const published = [keys("b", "new"), keys("c", "new")];
  expect(
    followedPeers(known, [b, { name: "c", addresses: { public: "10.0.0.3" } }], published),
  ).toMatchObject(published);
});
