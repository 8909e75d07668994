import { applicationsOf } from "@/compiler/applications/applications";
import { withGroup } from "@/compiler/editing/edit-groups";
import { withElement } from "@/compiler/testing/edits";
import { type DataSet, dataCopy, type Standing } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";

/** A state in which the copies of every data set stand as given. A standing that ends in `, off` is of a node that is off. */
export function stateWith(
  definition: Definition,
  standings: Record<string, Standing | `${Standing}, off`>,
): Pick<ClusterState, "applications"> {
  const copies = Object.entries(standings).map(([place, said]) =>
    dataCopy({ place, standing: said.replace(", off", "") as Standing, isPresent: !said.endsWith(", off") }),
  );
  const applications = applicationsOf(definition).map(({ claims, ...application }) => {
    const dataSets = claims.flatMap(({ kind, data: resource }): DataSet[] =>
      resource ? [{ kind, resource, places: "nodes", copies, needsChoice: false, canErase: false }] : [],
    );
    return [application.name, { ...application, dataSets }] as const;
  });
  return { applications: Object.fromEntries(applications) };
}

/** With a promotable clone as other tools make it, `ms_pg`, and the group `Ledger` on its primary. */
export function withForeignClone(definition: Definition): Definition {
  const address = { name: "Ledger-Address", type: "ocf:heartbeat:IPaddr2", parameters: { ip: "192.0.2.77" } };
  const clone = `<clone id="ms_pg"><meta_attributes id="ms_pg-meta"><nvpair id="ms_pg-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="pg" class="ocf" provider="heartbeat" type="pgsqlms"/></clone>`;
  const rule = `<rsc_colocation id="ip-with-pg" rsc="Ledger" with-rsc="ms_pg" with-rsc-role="Master" score="INFINITY"/>`;
  const grouped = withGroup(
    definition,
    groupDefinitionSchema.parse({ name: "Ledger", resources: [address] }),
  );
  return withElement(withElement(grouped, "resources", clone), "constraints", rule);
}
