export const storageTabs = ["data", "devices", "connections"] as const;
export type StorageTab = (typeof storageTabs)[number];

/** The page with a cluster's disks, databases and folders. */
export const storagePage = {
  branch: "cluster",
  write: ({ tab }: { tab?: StorageTab }): string => (tab === undefined || tab === "data" ? "" : `/${tab}`),
  read: ([name, ...rest]: readonly string[]): { tab?: StorageTab } | null => {
    if (name === undefined) return {};
    const tab = storageTabs.find((each) => each === name);
    return tab && rest.length === 0 ? { tab } : null;
  },
} as const;
