import type { NotificationRule, WrittenChannel } from "@/features/notifications/protocol";

export const ruleWith = (changes: Partial<NotificationRule> = {}): NotificationRule => ({
  clusters: null,
  level: "at-risk",
  kinds: ["failover"],
  quietHours: null,
  timeZone: "UTC",
  language: "en",
  ...changes,
});

export const webhookChannel = (
  url: string,
  rule: Partial<NotificationRule> = {},
  signingSecret = "planted-signing-secret",
): WrittenChannel => ({
  name: "Pager",
  enabled: true,
  rule: ruleWith(rule),
  target: { kind: "webhook", settings: {}, secrets: { url, signingSecret } },
});
