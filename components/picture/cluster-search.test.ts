import { expect, test } from "vitest";
import { labelsOf } from "@/components/picture/cluster-search";

test("labels are words with # in any script, but no part of an address", () => {
  expect(labelsOf("Shop #Prod, #prod #rack-2 机房＃上海 http://wiki/page#top C#9 #")).toEqual([
    "#prod",
    "#rack-2",
    "#上海",
  ]);
});
