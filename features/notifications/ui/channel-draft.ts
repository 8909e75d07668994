import { type ChannelKind, channelOf } from "@/features/notifications/channels/all";
import type { FormField } from "@/features/notifications/channels/channel";
import {
  type ChannelTarget,
  type NotificationChannel,
  type NotificationRule,
  notificationKindSchema,
} from "@/features/notifications/protocol";

/** A channel while it is being entered: every field as its text. */
export interface ChannelDraft {
  /** null: a new one. */
  id: string | null;
  kind: ChannelKind;
  name: string;
  enabled: boolean;
  values: Record<string, string>;
  /** Secrets that are kept: an empty field leaves them as they are. */
  kept: readonly string[];
  rule: NotificationRule;
}

export function newDraft(
  kind: ChannelKind,
  name: string,
  language: NotificationRule["language"],
): ChannelDraft {
  const values = channelOf(kind).form.map((field) => [field.name, `${field.initial ?? ""}`]);
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return {
    id: null,
    kind,
    name,
    enabled: true,
    values: Object.fromEntries(values),
    kept: [],
    rule: {
      clusters: null,
      level: "at-risk",
      kinds: [...notificationKindSchema.options],
      quietHours: null,
      timeZone,
      language,
    },
  };
}

export function draftOf({
  id,
  kind,
  name,
  enabled,
  settings,
  secrets,
  rule,
}: NotificationChannel): ChannelDraft {
  const values = channelOf(kind).form.map((field) => {
    const value = settings[field.name] ?? "";
    return [field.name, Array.isArray(value) ? value.join(", ") : `${value}`];
  });
  return { id, kind, name, enabled, values: Object.fromEntries(values), kept: secrets, rule };
}

/** What is sent of a draft. */
export function targetOf({ kind, values }: Pick<ChannelDraft, "kind" | "values">): ChannelTarget {
  const { form } = channelOf(kind);
  const entries = (secret: boolean) =>
    form
      .filter((field) => (field.secret ?? false) === secret && (!secret || values[field.name] !== ""))
      .map((field) => [field.name, parsedValue(field, values[field.name] ?? "")]);
  return { kind, settings: Object.fromEntries(entries(false)), secrets: Object.fromEntries(entries(true)) };
}

function parsedValue({ input }: FormField, text: string): string | number | string[] {
  if (input === "number") return /^\d{1,15}$/.test(text.trim()) ? Number(text) : 0;
  if (input === "list") return text.split(/[\s,;，；]+/).filter(Boolean);
  return input === "lines" ? text : text.trim();
}
