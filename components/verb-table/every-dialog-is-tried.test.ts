import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { actionsOf } from "@/components/verb-table/testing/actions-of";
import { verbTable } from "@/components/verb-table/verbs";
import { triedDialogs, triedElsewhere } from "@/e2e/dialogs";

describe("every dialog that a verb opens", () => {
  it("is known: a verb does something wherever it acts", () => {
    expect(verbTable.filter((verb) => actionsOf(verb).includes(null)).map(({ id }) => id)).toEqual([]);
  });

  it("is tried with bad values and by keyboard, here or in a test that is there", () => {
    const opened = verbTable
      .flatMap(actionsOf)
      .flatMap((action) => (action?.do === "dialog" ? action.dialog.kind : []));
    // "several" confirms a verb on several objects; a notice on an adopted cluster opens "tell-events".
    // The dialogs about approval open "emergencies".
    const kinds = [...opened, "several", "tell-events", "emergencies"];
    const tried = [...Object.values(triedDialogs).map(({ kind }) => kind), ...Object.keys(triedElsewhere)];
    expect([...new Set(tried)].sort()).toEqual([...new Set(kinds)].sort());
    for (const place of Object.values(triedElsewhere)) {
      const [file = "", words = ""] = place.split(" › ");
      expect(readFileSync(file, "utf8"), place).toContain(words);
    }
  });
});
