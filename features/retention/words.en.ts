/** English texts about retention. */
export const retention = {
  verbs: { retention: "Retention" },
  title: "Retention",
  about: "How long the console keeps its history. Older records are deleted every hour.",
  change: "Change Limits…",
  column: { kind: "Records", limit: "Kept for", stays: "Kept beyond the limit" },
  kind: {
    events: "Events",
    operations: "Operations",
    revisions: "Revisions",
    availability: "Availability and maintenance windows",
  },
  stays: {
    events: "The newest events of each server, and the last failovers of each cluster",
    operations: "Operations that have not ended, and those that the console still needs, such as evictions",
    revisions: "The newest 20 revisions of each cluster",
    availability: "Nothing. Reports say which measurements were deleted.",
  },
  noLimit: "No limit",
  days: "{days, number} days",
  others:
    "The audit is never deleted. Expired sessions, invitations and tokens, and old notifications, are deleted automatically.",
  form: {
    title: "Retention limits",
    limited: "Delete old records",
    days: "Days to keep",
    range: "Enter a number from {min, number} to {max, number}.",
    review: "Review",
    deletes:
      "These records will be deleted, starting within a minute. Only a backup of the console can bring them back.",
    deletesNothing: "These limits delete nothing now.",
    count: "{kind}: {count, number}",
    save: "Save",
    saveAndDelete: "{total, plural, one {Save and Delete # Record} other {Save and Delete # Records}}",
    cancel: "Cancel",
  },
};

/** Title of the page. */
const purposes = { retention: "How long the console keeps its records." };

export const retentionPages = { retention: "Retention" };

/** What people do, in the audit. */
export const retentionActions = { "retention/change": "Change the retention limits" };

export const retentionWords = {
  screens: { retention },
  pages: retentionPages,
  purposes,
  audit: retentionActions,
} as const;
