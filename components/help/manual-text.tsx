import Markdown from "markdown-to-jsx/react";
import { type ComponentProps, memo } from "react";
import { addressOf } from "@/components/place/place";

const styled = (className: string) => ({ props: { className } });
const cell = "border border-line px-2 py-1 text-left align-top max-md:min-w-16 max-md:wrap-anywhere";
const overrides = {
  h3: styled("font-semibold"),
  ul: styled("list-disc space-y-1 pl-5"),
  ol: styled("list-decimal space-y-1 pl-5"),
  pre: styled("select-text whitespace-pre-wrap wrap-anywhere rounded bg-raised p-2 [&>code]:px-0"),
  code: styled("select-text rounded bg-raised px-1 font-mono text-xs"),
  th: styled(`${cell} bg-raised font-semibold`),
  td: styled(cell),
};

/** A link to `#ID` of a chapter or section of the manual. */
export function ManualLink({ href = "", children, target }: ComponentProps<"a">) {
  return (
    <a
      href={addressOf({ kind: "manual" }) + href}
      target={target}
      className="text-accent underline underline-offset-2"
    >
      {children}
    </a>
  );
}

/** `inDialog`: links open another tab, so that the dialog keeps its entries. */
export const ManualText = memo(function ManualText(props: { markdown: string; inDialog?: boolean }) {
  const a = { component: ManualLink, props: { target: props.inDialog ? "_blank" : undefined } };
  return (
    <Markdown
      className="flex flex-col gap-2 leading-relaxed"
      options={{
        overrides: { ...overrides, a },
        forceBlock: true,
        forceWrapper: true,
        disableParsingRawHTML: true,
      }}
    >
      {props.markdown}
    </Markdown>
  );
});
