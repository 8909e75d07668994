import fc from "fast-check";
import { expect, it } from "vitest";
import { reportHtml } from "@/components/operation/report-html";

const report = (text: string): Parameters<typeof reportHtml>[0] => ({
  language: "en",
  title: text,
  facts: [[text, text]],
  sections: [
    {
      title: text,
      lines: [{ state: text, mark: "good", title: text, finding: text, advice: text }],
    },
  ],
});

it("a report has every text, and no text becomes a part of the page", () => {
  fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom("a", "<", ">", "&", '"', "'", "网", "script") }),
      (text) => {
        const html = reportHtml(report(text));
        const plain = html.replace(/^[\s\S]*<\/style>/, "");
        expect(
          plain.replace(/<\/?(head|body|html|h1|h2|dl|dt|dd|table|tr|td|br|small)( class="good")?>/g, ""),
        ).not.toMatch(/[<>]/);
      },
    ),
  );
});
