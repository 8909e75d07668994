import { perObject } from "@/common/remember";
import { applicationsOf } from "@/compiler/applications/applications";
import { dataNamesOf } from "@/protocol/data-names";
import type { Definition } from "@/protocol/definition";

/** What messages call the data that a resource manages or mounts. */
export const dataName = (definition: Definition, resource: string): string =>
  namesIn(definition).get(resource) ?? resource;

const namesIn = perObject((definition: Definition) =>
  dataNamesOf(
    applicationsOf(definition).map(({ name, claims }) => ({
      name,
      dataSets: claims.flatMap(({ kind, data, mounts }) => (data ? [{ kind, resource: data, mounts }] : [])),
    })),
  ),
);
