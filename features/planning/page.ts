export const planningTabs = ["mutual-standby", "priorities", "dependencies", "scheduled-moves"] as const;
export type PlanningTab = (typeof planningTabs)[number];

/** The page on which administrators plan where and when groups run. */
export const planningPage = {
  branch: "configuration",
  write: ({ tab }: { tab?: PlanningTab }): string => (tab === undefined ? "" : `/${tab}`),
  read: ([name, ...rest]: readonly string[]): { tab?: PlanningTab } | null => {
    if (name === undefined) return {};
    const tab = planningTabs.find((each) => each === name);
    return tab && rest.length === 0 ? { tab } : null;
  },
} as const;
