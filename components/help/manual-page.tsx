"use client";
import { useSearchParams } from "next/navigation";
import { useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { useTranslations } from "use-intl";
import { ChapterView } from "@/components/help/chapter-view";
import { searchManual, sectionFor } from "@/components/help/manual";
import { ManualContents } from "@/components/help/manual-contents";
import { reference, useManual } from "@/components/help/use-manual";
import { Field, Input } from "@/components/ui/field";

/** The whole manual and the reference, with a table of contents and a search; or `only` one chapter. */
export function ManualPage({ only }: { only?: string }) {
  const t = useTranslations("help");
  const manual = useManual();
  const [query, setQuery] = useState("");
  const text = useRef<HTMLElement>(null);
  const search = (words: string) => {
    setQuery(words);
    text.current?.scrollTo(0, 0);
  };
  const asked = useSearchParams();
  const [words, topic] = [asked.get("search"), asked.get("topic")];
  const ofTopic = topic && sectionFor(manual, [topic])?.id;
  useEffect(() => {
    if (location.hash) return;
    if (words) setQuery(words);
    if (ofTopic) document.getElementById(ofTopic)?.scrollIntoView();
  }, [words, ofTopic]);
  useEffect(() => {
    const target = () => document.getElementById(location.hash.slice(1));
    // The browser finds no target while the page loads, or while a search hides it.
    const show = () => {
      if (!target()) flushSync(() => setQuery(""));
      target()?.scrollIntoView();
    };
    target()?.scrollIntoView();
    addEventListener("hashchange", show);
    return () => removeEventListener("hashchange", show);
  }, []);
  const chapters = only ? manual.filter(({ id }) => id === only) : searchManual(manual, query);
  const pages = only ? [] : searchManual(reference, query);
  const isSearching = query.trim() !== "";
  return (
    <div className="flex h-full max-md:flex-col max-md:overflow-auto">
      {only ? null : (
        <nav
          aria-label={t("chapters")}
          className="shrink-0 p-4 md:w-72 md:overflow-auto md:border-line md:border-r"
        >
          <Field label={t("search")} className="mb-3">
            <Input type="search" value={query} onChange={(event) => search(event.target.value)} />
          </Field>
          <ManualContents chapters={chapters} open={isSearching} />
          {pages.length > 0 ? <p className="mt-3 font-semibold text-ink-soft">{t("reference")}</p> : null}
          <div lang="en">
            <ManualContents chapters={pages} open={isSearching} />
          </div>
        </nav>
      )}
      <section
        ref={text}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable with the keyboard
        tabIndex={0}
        aria-label={t("title")}
        className="flex min-w-0 flex-1 flex-col gap-5 p-4 md:overflow-auto"
      >
        {chapters.length + pages.length === 0 ? <p role="status">{t("nothingFound")}</p> : null}
        {chapters.map((chapter) => (
          <ChapterView key={chapter.id} chapter={chapter} />
        ))}
        {pages.map((page) => (
          <ChapterView key={page.id} chapter={page} lang="en" />
        ))}
      </section>
    </div>
  );
}
