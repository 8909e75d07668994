import { diskColumnWidths, diskList } from "@/features/storage/disks/list";

/** Lists of objects that features show, in the same rows as the platform's. One line per feature in each list. */

/** Their columns (components/list/list-columns.ts). */
export const featureLists = {
  storage: diskList,
} as const;

/** Widths of the columns that only these lists have, px. */
export const featureColumnWidths = {
  ...diskColumnWidths,
} as const;
