import { exampleState } from "@/components/console/testing/example-state";
import type { Place } from "@/components/frame/place";
import type { Verb, VerbAction } from "@/components/verbs/verb";
import { targetOf } from "@/components/verbs/verb-target";
import { applicationSchema } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";

const clusterId = Object.keys(exampleState.clusters)[0] ?? "";
const cluster = exampleState.clusters[clusterId] as ClusterState;
const application = applicationSchema.parse({
  name: "Database",
  kinds: ["database"],
  product: null,
  groups: ["Database"],
  essentials: [],
  rules: [],
  endpoints: [],
  dataSets: [],
});
const state = {
  ...exampleState,
  clusters: { [clusterId]: { ...cluster, applications: { Database: application } } },
};

/** What a verb does with an object of each kind that it acts on. */
export function actionsOf(verb: Verb): (VerbAction | null)[] {
  const places: (Place | null)[] =
    verb.on === "any"
      ? [null]
      : verb.on.flatMap((kind) =>
          (kind === "group" ? ["any", application.name] : ["any"]).map(
            (name) => ({ kind, clusterId, name, id: "any" }) as unknown as Place,
          ),
        );
  return places.map((place) => verb.run(targetOf(state, true, place)));
}
