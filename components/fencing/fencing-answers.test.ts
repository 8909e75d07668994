import { expect, test } from "vitest";
import {
  devicesOf,
  type FencingAnswers,
  fencingIsAnswered,
  OTHER,
  secretsFor,
  underFreeNames,
} from "@/components/fencing/fencing-answers";

const answers: FencingAnswers = {
  maker: "dell",
  type: "fence_idrac",
  parameters: {},
  plugs: { alpha: "alpha" },
  boards: { alpha: { ip: "192.0.2.21", username: "admin" } },
};
const metadata = { name: "fence_example", shortdesc: "", longdesc: "", parameters: [], actions: [] } as never;

test("secrets of servers that are no longer chosen are left out", () => {
  const secrets = { "fence-alpha": { password: "a" }, "fence-bravo": { password: "b" } };
  expect(secretsFor([{ name: "fence-bravo" }], secrets)).toEqual({ "fence-bravo": { password: "b" } });
  expect(secretsFor([], secrets)).toEqual({});
});

test("the second management board of a node gets a name of its own, and its own secrets", () => {
  const secrets = { "fence-alpha": { password: "second" }, "fence-bravo": { password: "left over" } };
  const taken = ["Web", "fence-alpha", "fence-alpha-2"];
  const { devices, secrets: own } = underFreeNames(devicesOf(answers, secrets, ""), secrets, taken);
  expect(devices).toMatchObject([{ name: "fence-alpha-3", plugs: { alpha: "alpha" } }]);
  expect(own).toEqual({ "fence-alpha-3": { password: "second" } });
});

test("a management board needs its address, user and password", () => {
  expect(fencingIsAnswered(answers, {}, "", undefined)).toBe(false);
  expect(fencingIsAnswered(answers, { "fence-alpha": { password: "a" } }, "", undefined)).toBe(true);
});

test("any other fence agent needs its metadata and a plug for each node", () => {
  const other = { ...answers, maker: OTHER };
  expect(fencingIsAnswered(other, {}, "switch", undefined)).toBe(false);
  expect(fencingIsAnswered(other, {}, "switch", metadata)).toBe(true);
  expect(fencingIsAnswered({ ...other, plugs: { alpha: "" } }, {}, "switch", metadata)).toBe(false);
});
