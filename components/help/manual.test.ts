import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, it } from "vitest";
import manuals from "@/components/help/generated/manual.json";
import { topicsOf } from "@/components/help/help-topics";
import { type Chapter, type Section, searchManual, sectionFor } from "@/components/help/manual";
import { ManualText } from "@/components/help/manual-text";
import { actionsOf } from "@/components/verb-table/testing/actions-of";
import { verbTable } from "@/components/verb-table/verbs";

const { en, zh, reference }: Record<"en" | "zh" | "reference", Chapter[]> = manuals;
const sectionsOf = (manual: Chapter[]) => manual.flatMap(({ sections }) => sections);
const htmlOf = (markdown: string) => renderToStaticMarkup(createElement(ManualText, { markdown }));
const textsOf = (manual: Chapter[]) =>
  manual.flatMap(({ introduction, sections }) => [introduction, ...sections.map(({ markdown }) => markdown)]);

describe("the manual", () => {
  it("explains every dialog that a command opens", () => {
    const topics = verbTable
      .flatMap(actionsOf)
      .flatMap((action) => (action?.do === "dialog" ? [topicsOf(action.dialog, verbTable)] : []));
    expect([...new Set(topics.filter((each) => !sectionFor(en, each)).map(String))]).toEqual([]);
  });

  it("prefers a dialog's own section to that of its feature", () => {
    expect(sectionFor(en, ["choose-data", "replicatedDisks"])?.title).toContain("split brain");
  });

  it("has the same sections, paragraphs and rows in both languages", () => {
    const outline = (section: Section) => [
      section.id,
      section.topics,
      section.buttons,
      htmlOf(section.markdown).match(/<(p|li|tr)\b/g),
    ];
    expect(zh.map(({ id }) => id)).toEqual(en.map(({ id }) => id));
    expect(sectionsOf(zh).map(outline)).toEqual(sectionsOf(en).map(outline));
  });

  it("offers only commands that exist", () => {
    const buttons = sectionsOf(en).flatMap((section) => section.buttons);
    expect(verbTable.map(({ id }) => id)).toEqual(expect.arrayContaining(buttons));
  });

  it("shows no Markdown signs, and needs nothing from the internet", () => {
    for (const text of textsOf([...en, ...zh, ...reference]))
      expect(htmlOf(text).replace(/<code.*?<\/code>/gs, "")).not.toMatch(/[*`|]|src=|&lt;!--/);
  });

  it.each([en, zh].map((manual) => [[...manual, ...reference]]))("links only to its own parts", (manual) => {
    const ids = [...manual, ...sectionsOf(manual)].map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    const links = textsOf(manual).flatMap((text) => htmlOf(text).match(/(?<=href=")[^"]*/g) ?? []);
    expect(links.length).toBeGreaterThan(0);
    expect(links.filter((link) => !ids.includes(link.replace("/manual#", "")))).toEqual([]);
  });

  it("names no source file", () => {
    expect(
      textsOf([...en, ...zh, ...reference])
        .join("\n")
        .match(/\S+\.(tsx?|mjs|py)\b|\S*README\S*/g),
    ).toBeNull();
  });

  it("is searched for all words, in any case and in Chinese", () => {
    const found = (manual: Chapter[], query: string) =>
      sectionsOf(searchManual(manual, query)).map(({ title }) => title);
    expect(found(en, " WATCHDOG  5403")).toContain("Quorum and witnesses");
    expect(found(zh, "看门狗")).toContain("仲裁与见证");
    expect(searchManual(en, "watchdog (.*")).toEqual([]);
  });
});
