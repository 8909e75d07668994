/** English texts about maintenance windows. */
export const maintenanceWindows = {
  verbs: { "maintenance-windows": "Maintenance Windows…" },
  title: "Maintenance windows of {cluster}",
  intro:
    "During a window, no new problems of this cluster are notified, and outages do not lower its availability. The window ends by itself. Problems that remain are notified then.",
  now: "Start now",
  from: "From",
  past: "Enter a time in the future.",
  minutes: "Duration in minutes",
  reason: "Reason",
  unmanaged: "Also put the cluster in maintenance",
  managedHint: "The cluster keeps restarting failed resources and failing over.",
  unmanagedHint:
    "Nothing is restarted and nothing fails over during the window. At its end, Pacemaker takes control again and starts stopped services, even if your work is not finished.",
  noFailover: "with cluster maintenance",
  start: "Start Window",
  schedule: "Schedule Window",
  close: "Close",
  end: "End Now",
  remove: "Remove",
  state: { planned: "Planned", open: "In progress", ended: "Ended" },
};

export const maintenanceWindowPhrases = {
  "maintenance-window.overlaps":
    "This time overlaps another maintenance window. Choose another time, or end the other window first.",
  "maintenance-window.too-many":
    "A cluster can have at most {count} planned maintenance windows. Remove one first.",
  "maintenance-window.unknown":
    "The cluster has no such maintenance window. It may have been removed in the meantime.",
  "attention.window-minutes": "Maintenance window: notifications are silenced for another {minutes} min.",
  "attention.window-hours": "Maintenance window: notifications are silenced for about {hours} more hours.",
  "attention.window-reason": "Reason given by {by}: {reason}",
  "attention.dropped-windows": "Maintenance windows of {by}: {count}",
  "attention.not-run-windows": "The maintenance window of {by} did not put the cluster in maintenance.",
} as const;

export const maintenanceWindowRemedies = { "maintenance-windows": "Maintenance Windows…" };

export const maintenanceWindowActions = {
  "maintenance-window/add": "Add a maintenance window",
  "maintenance-window/end": "End or remove a maintenance window",
};

export const maintenanceWindowWords = {
  screens: { maintenanceWindows },
  phrases: maintenanceWindowPhrases,
  remedies: maintenanceWindowRemedies,
  audit: maintenanceWindowActions,
} as const;
