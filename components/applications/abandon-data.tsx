"use client";
import { useTranslations } from "use-intl";
import type { RequestDraft } from "@/components/console/request-operation";
import { useVerdict } from "@/components/dialogs/use-verdict";
import { Checkbox } from "@/components/ui/field";

interface Props {
  node: string;
  /** The request without `abandonData`. */
  draft: RequestDraft | null;
  checked: boolean;
  onChange(checked: boolean): void;
}

/** The last way on when a dead node has, or may have, the only current copy. Shown only then, and never preselected (L4). */
export function AbandonData({ node, draft, checked, onChange }: Props) {
  const t = useTranslations("applicationData.node");
  const code = useVerdict(draft)?.code;
  if (!checked && code !== "safety.last-copy-away" && code !== "safety.copies-away") return null;
  return (
    <Checkbox
      label={t("abandon", { node })}
      checked={checked}
      onChange={({ target }) => onChange(target.checked)}
    />
  );
}
