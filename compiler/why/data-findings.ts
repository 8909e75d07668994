import type { Subject } from "@/compiler/why/subject";
import type { WhyFacts } from "@/compiler/why/why-facts";
import { applicationWith, newestCopyOf } from "@/protocol/application";
import { shownStanding } from "@/protocol/application-health";
import { phrase } from "@/protocol/phrase";
import type { Finding } from "@/protocol/why";

const lacking = ["behind", "copying", "incomplete", "absent"] as const;

/** The node lacks the current data of the subject's application. The scheduler's scores do not say this. */
export function dataFindings({ cluster }: WhyFacts, { id }: Subject, node: string): Finding[] {
  const application = applicationWith(cluster.applications, cluster.resources[id]?.group ?? id);
  return (application?.dataSets ?? []).flatMap((dataSet): Finding[] => {
    const copy = dataSet.places === "nodes" && dataSet.copies.find(({ place }) => place === node);
    const standing = copy && lacking.find((each) => each === shownStanding(copy));
    if (!standing) return [];
    const newest = newestCopyOf(dataSet)?.place;
    const told = newest
      ? phrase(`why.data-${standing}`, { node, newest })
      : phrase("why.data-not-current", { node });
    return [{ effect: "against", phrase: told, remedy: null }];
  });
}
