import { expect, it } from "vitest";
import { matcher } from "@/features/storage/synced-folders/compiler/paths";
import { databaseExcludes } from "@/features/storage/synced-folders/model/database-excludes";

it.each([
  ["db/PG_VERSION", "db/global", "db", true],
  ["PG_VERSION", "global", "base", true],
  ["db/ibdata1", "db/mysql", "db", true],
  ["db/ibdata1", "db/mysql", "pages", false],
  ["uploads/PG_VERSION", "uploads/photo", "uploads", false],
  ["app/shop.db", "app/index.php", "app/shop.db-wal", true],
])("%s beside %s leaves out %s: %s", (database, other, path, isLeftOut) => {
  expect(matcher(databaseExcludes([database], new Set([database, other])))(path)).toBe(isLeftOut);
});
