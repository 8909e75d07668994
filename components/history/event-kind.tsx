"use client";
import { CircleCheck, CircleX, Info, TriangleAlert } from "lucide-react";
import { useTranslations } from "use-intl";
import type { StoredEvent } from "@/protocol/event";

const looks = {
  error: { icon: CircleX, className: "text-bad" },
  warning: { icon: TriangleAlert, className: "text-warn" },
  recovery: { icon: CircleCheck, className: "text-good" },
  information: { icon: Info, className: "text-ink-soft" },
} as const;

/** A node is also lost in a planned stop, so that alone is a warning. */
const severities: Record<StoredEvent["kind"], keyof typeof looks> = {
  fenced: "error",
  "fencing-failed": "error",
  "resource-failed": "error",
  "quorum-lost": "error",
  "failed-over-too-often": "error",
  "node-lost": "warning",
  "link-down": "warning",
  "carrier-lost": "warning",
  "path-lost": "warning",
  "path-unknown": "warning",
  "witness-lost": "warning",
  "clock-set": "warning",
  emergency: "warning",
  "protection-lost": "warning",
  "protection-back": "recovery",
  "node-up": "recovery",
  "link-up": "recovery",
  "carrier-back": "recovery",
  "path-back": "recovery",
  "quorum-gained": "recovery",
  "witness-votes": "recovery",
  "switched-on": "information",
  "resource-started": "information",
  "resource-stopped": "information",
  "resource-promoted": "information",
  "resource-demoted": "information",
  "attribute-changed": "information",
  "engine-started": "information",
  "engine-stopped": "information",
  "agent-started": "information",
  other: "information",
};

/** What happened, with an icon for its severity. */
export function EventKind({ kind }: { kind: StoredEvent["kind"] }) {
  const t = useTranslations("events");
  const severity = severities[kind];
  const { icon: Icon, className } = looks[severity];
  return (
    <>
      <Icon
        size={14}
        role="img"
        aria-label={t(`severity.${severity}`)}
        className={`mr-1.5 inline align-[-2px] ${className}`}
      />
      {t(`kind.${kind}`)}
    </>
  );
}
