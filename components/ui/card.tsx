import type { ReactNode } from "react";

/** A small titled box that answers one question. */
export const Card = ({ title, children }: { title: string; children: ReactNode }) => (
  <section aria-label={title} className="flex min-w-0 flex-col gap-1 rounded-md border border-line p-3">
    <h2 className="font-medium text-ink-soft text-xs">{title}</h2>
    {children}
  </section>
);
