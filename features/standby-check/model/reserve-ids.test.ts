import { expect, it } from "vitest";
import { reserveIds } from "@/features/standby-check/model/reserve-ids";
import type { Accounts } from "@/features/standby-check/protocol-tasks";

const nothing = { moves: [], groups: [], users: [], memberships: [] };
const account = (name: string, uid: number, gid: number): Accounts => ({
  users: [{ name, id: uid, group: name, home: "/", loginShell: "", isMovable: true }],
  groups: [{ name, id: gid, members: [], isMovable: true }],
});
const reserved = (standby: Accounts, isNode = false) =>
  reserveIds(nothing, account("wiki", 110, 120), standby, isNode).work;

it("reserves a user and its group together or not at all", () => {
  expect(reserved(account("other", 111, 121))).toMatchObject({ users: [{ id: 110 }], groups: [{ id: 120 }] });
  expect(reserved(account("other", 110, 121))).toEqual(nothing);
  expect(reserved(account("other", 111, 120))).toEqual(nothing);
});

it("moves Pacemaker's account out of the way, except on a node", () => {
  const standby = account("hacluster", 110, 121);
  expect(reserved(standby).moves).toEqual([{ kind: "user", name: "hacluster", id: 110 }]);
  expect(reserved(standby, true)).toEqual(nothing);
});
