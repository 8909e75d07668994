"use client";
import { Check, Circle, LoaderCircle } from "lucide-react";
import { useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import type { AttentionStep } from "@/protocol/attention";

const looks = {
  done: { icon: Check, className: "text-good" },
  running: { icon: LoaderCircle, className: "animate-spin text-busy motion-reduce:animate-none" },
  waiting: { icon: Circle, className: "text-ink-soft" },
} as const;

/** How far the cluster has come with a failover. */
export function AttentionSteps({ steps }: { steps: readonly AttentionStep[] }) {
  const t = useTranslations("attention.step");
  const phrase = usePhrase();
  return (
    <ol className="flex flex-wrap gap-x-5 gap-y-1">
      {steps.map((step) => {
        const { icon: Icon, className } = looks[step.state];
        return (
          <li key={step.phrase.fallback} data-step={step.state} className="flex items-center gap-1.5">
            <Icon size={14} className={className} aria-hidden />
            <span className="sr-only">{t(step.state)}</span>
            {phrase(step.phrase)}
          </li>
        );
      })}
    </ol>
  );
}
