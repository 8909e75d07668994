import { exampleCluster, exampleStateWith } from "@/components/console/testing/example-state";
import type { Place } from "@/components/place/place";
import type { Verb, VerbAction } from "@/components/verbs/verb";
import { targetOf } from "@/components/verbs/verb-target";
import { applicationSchema } from "@/protocol/application";
import { attentionSchema } from "@/protocol/attention";

const clusterId = exampleCluster.id;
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
/** Some verbs open their dialog only while there is something to choose. */
const undecidedSites = attentionSchema.parse({
  id: "remote-site-behind:Disk",
  kind: "remote-site-behind",
  level: "down",
  about: { kind: "resource", name: "Disk" },
  phrase: { code: "example", params: {}, fallback: "Both sites are active." },
  causes: [],
  since: null,
  remedies: [{ do: "choose-site" }],
  acknowledged: null,
});
const state = exampleStateWith({ applications: { Database: application }, attention: [undecidedSites] });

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
