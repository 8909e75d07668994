"use client";
import { useConsole } from "@/components/console/use-console";
import type { Chapter } from "@/components/help/manual";
import { ManualText } from "@/components/help/manual-text";
import type { Place } from "@/components/place/place";
import type { VerbId } from "@/components/verbs/verb";
import { VerbButton } from "@/components/verbs/verb-button";

/** A chapter of the manual. Its buttons act on the cluster if there is only one. */
export function ChapterView({ chapter, lang }: { chapter: Chapter; lang?: string }) {
  const only = useConsole((state) => {
    const [first, ...others] = Object.keys(state.clusters);
    return others.length === 0 ? first : undefined;
  });
  const cluster: Place | null = only ? { kind: "cluster", clusterId: only } : null;
  return (
    <article id={chapter.id} lang={lang} className="flex max-w-4xl flex-col gap-3">
      <h1 className="font-semibold text-lg">{chapter.title}</h1>
      {chapter.introduction ? <ManualText markdown={chapter.introduction} /> : null}
      {chapter.sections.map((section) => (
        <section
          key={section.id}
          id={section.id}
          className="flex scroll-mt-3 flex-col gap-2 rounded-md border border-line bg-surface p-3"
        >
          <h2 className="font-semibold text-[15px]">{section.title}</h2>
          <ManualText markdown={section.markdown} />
          <div className="flex flex-wrap gap-2 empty:hidden">
            {section.buttons.map((id) => (
              <VerbButton key={id} id={id as VerbId} on={cluster} />
            ))}
          </div>
        </section>
      ))}
    </article>
  );
}
