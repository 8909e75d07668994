import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { MISSING, notAddresses, notChoices, notLists, refusedAt } from "@/protocol/testing/bad-values";

export const timeCases = {
  edits: {
    "set-time": {
      good: { time: { sources: ["ntp.example.net", "203.0.113.7"] } },
      bad: {
        type: [...notChoices, MISSING],
        "time.sources": [...notLists, MISSING, Array.from({ length: 5 }, (_, i) => `ntp${i}.example.net`)],
        "time.sources.*": [
          ...notAddresses.filter((each) => each !== "host"),
          ...[
            "-ntp",
            "ntp_1",
            "ntp..example",
            "ntp example",
            "ntp;x",
            "$(x)",
            "x".repeat(64),
            `${"x.".repeat(127)}x`,
          ],
          ...["198.51.100.10", "alpha", refusedAt("time.sources.1", "203.0.113.7")],
        ],
      },
    },
  },
  dialogs: {
    "cluster time": {
      kind: "cluster-time",
      at: "",
      verb: "Cluster Time",
      commit: "Apply",
      fields: 1,
      async fill(dialog) {
        await dialog.getByRole("radio", { name: /Common NTP servers/ }).check();
        await dialog.getByRole("textbox", { name: "NTP servers" }).fill("ntp.example.net");
      },
    },
  },
  secondMonth: { "node.set-clock": excuses.noData },
} satisfies FeatureCases;
