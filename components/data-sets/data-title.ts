import { perObject } from "@/common/remember";
import type { ClusterState } from "@/protocol/console-state";
import { dataNamesOf } from "@/protocol/data-names";

/** What a panel calls the data that a resource manages or mounts. */
export const dataTitle = ({ applications }: ClusterState, resource: string): string =>
  namesIn(applications).get(resource) ?? resource;

const namesIn = perObject((applications: ClusterState["applications"]) =>
  dataNamesOf(Object.values(applications)),
);
