import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ChangesInWords } from "@/components/drift/changes-in-words";
import EnglishTexts from "@/components/i18n/english-texts";
import type { ConfigurationChange, PropertyChange } from "@/protocol/configuration-change";

/** Cells of the first row. */
function rowOf(changes: ConfigurationChange[], properties: PropertyChange[] = []): string[] {
  const view = createElement(ChangesInWords, { changes, properties, ours: "now", theirs: "next" });
  const page = renderToStaticMarkup(createElement(EnglishTexts, null, view));
  const row = page.split("<tbody>")[1]?.split("</tr>")[0] ?? "";
  return [...row.matchAll(/<td[^>]*>(.*?)<\/td>/g)].map(([, text]) => text ?? "");
}
const ofNetwork = (field: string, ours: string, theirs: string): ConfigurationChange => ({
  object: "public",
  element: "network",
  what: "changed",
  field,
  ours,
  theirs,
});

test("a network's role is translated, its name is not", () => {
  expect(rowOf([ofNetwork("role", "public", "mixed")])).toEqual([
    ...["public", "Role", "clients only", "heartbeat and clients"],
  ]);
  expect(rowOf([ofNetwork("name", "public", "private")])).toEqual(["public", "Name", "public", "private"]);
});

test("the name of a watched network is not taken for a role", () => {
  const watched = {
    kind: "group",
    object: "Web",
    field: "watchedNetworks",
    ours: null,
    theirs: "public",
  } as const;
  expect(rowOf([], [watched])).toEqual(["Web", "Watched networks", "none", "public"]);
});
