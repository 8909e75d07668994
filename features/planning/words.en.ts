/** English texts about the Planning page. */
export const planning = {
  verbs: {
    "mutual-standby": "Mutual Standby",
    priorities: "Priorities",
    dependencies: "Dependencies",
    "scheduled-moves": "Scheduled Moves",
  },
  title: "Planning of {name}",
  topics: "Topic",
};

export const planningPages = {
  planning: "Planning",
};
