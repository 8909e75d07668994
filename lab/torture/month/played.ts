import type { steps } from "@/lab/torture/month/play-month";

/** The step that plays an operation. `set-up`: every run does it first. `advice`: it is played when the console recommends it. */
export type Played = keyof typeof steps | "set-up" | "advice" | { excuse: string };

/** Why an operation is not played. */
export const excuses = {
  looks: { excuse: "It changes nothing." },
  noData: { excuse: "It touches no data set, and no node's membership." },
  ownTests: {
    excuse: "It changes one disk, not the cluster around it. The long tests of its feature play it.",
  },
  notYet: { excuse: "The generator cannot play it yet." },
  likeGoBack: { excuse: "It goes through the same change of the definition as Go Back and the edits." },
};
