/** English texts about scheduled moves. */
export const scheduledMoves = {
  verbs: {
    "schedule-move": "Schedule Move…",
  },
  title: "Schedule a move",
  intro:
    "The console switches a group over at the chosen time, so it must be running then. A move that cannot start within {minutes} minutes is skipped and reported.",
  group: "Group",
  node: "Target node",
  time: "Time",
  zone: "Time zone: {zone}",
  past: "Enter a time in the future.",
  noGroups: "The cluster has no group that can move.",
  asOfNow: "This is the effect of a move now. The cluster is checked again at the chosen time.",
  schedule: "Schedule",
  cancel: "Cancel",
  close: "Close",
  scheduled: "{group} moves to {node} at {time}. You can cancel it under Planning ▸ Scheduled Moves.",
  none: "No moves are scheduled.",
  by: "Scheduled by",
  result: "State",
  steps: "Show steps",
  cancelMove: "Cancel Move",
  remove: "Remove",
  state: {
    planned: "Planned",
    started: "Moving",
    succeeded: "Moved",
    failed: "Failed",
    skipped: "Skipped",
  },
};

export const scheduledMovePhrases = {
  "scheduled-move.everywhere": "{group} runs on several nodes at once and cannot be moved.",
  "scheduled-move.banned":
    "{node} is not a possible owner of {group}. Choose another node, or change the possible owners.",
  "scheduled-move.fails-back":
    "{group} would fail back to {home} at once. Change its failback or its preferred owners first.",
  "scheduled-move.late":
    "The move could not start within {minutes} minutes: the console was off, {node} was not up, or another change was running.",
  "scheduled-move.too-many": "A cluster can have at most {count} planned moves. Cancel one first.",
  "scheduled-move.same-time": "A move of {group} is already scheduled for this time.",
  "scheduled-move.unknown": "This move has already started or was removed.",
  "attention.move-blocked": "The scheduled move of {group} to {node} cannot run as planned.",
  "attention.move-missed": "The scheduled move of {group} to {node} did not succeed.",
} as const;

export const scheduledMoveRemedies = {
  "scheduled-moves": "Show Scheduled Moves",
};

export const scheduledMoveActions = {
  "scheduled-move/add": "Schedule a move",
  "scheduled-move/remove": "Cancel or remove a scheduled move",
};
