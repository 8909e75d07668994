import { denialPhrase } from "@/features/confinement/model/denial-phrase";
import { resourceDenials } from "@/features/confinement/model/resource-denials";
import { groupBy } from "@/protocol/group-by";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";

const listOf = (values: string[]) => [...new Set(values)].sort().join(", ");

/** One item for each resource. Many denials are harmless, so one without a failure is only a notice. */
export const accessDenied: FindTrouble = ({ cluster, hosts }) =>
  [...groupBy(resourceDenials(cluster, hosts), ({ resource }) => resource)].map(([resource, own]) => {
    const hasFailed = own.some((each) => each.hasFailed);
    const causes = new Map(
      own.map(({ denial }) => denialPhrase(denial)).map((cause) => [cause.fallback, cause]),
    );
    return {
      kind: "access-denied",
      level: hasFailed ? "at-risk" : "notice",
      about: { kind: "resource", name: resource },
      since: null,
      phrase: phrase(hasFailed ? "attention.denied-failed" : "attention.denied-running", {
        resource,
        module: listOf(own.map(({ denial }) => denial.module)),
        nodes: listOf(own.map(({ node }) => node)),
      }),
      causes: [...causes.values()].sort((one, other) => one.fallback.localeCompare(other.fallback)),
      remedies: [{ do: "show-denials", resource }],
    };
  });
