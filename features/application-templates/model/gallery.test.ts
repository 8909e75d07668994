import { expect, it } from "vitest";
import { findEntries } from "@/features/application-templates/model/gallery";
import { templateIds } from "@/features/application-templates/templates/all";

const found = (text: string) => findEntries(text).flatMap(({ entries }) => entries);

it("entries are found by everyday words in both languages", () => {
  expect(findEntries("windows folder")).toEqual([{ category: "files", entries: ["samba"] }]);
  expect(found("数据库")).toEqual(["webFarm", "postgresql", "mariadb", "mysql", "redis", "valkey"]);
  expect(found("NLB")).toEqual(["balancedFarm"]);
  expect(findEntries("no such thing")).toEqual([]);
});

it("without a search, every template is there once", () => {
  expect(found("").sort()).toEqual([...templateIds, "balancedFarm"].sort());
});
