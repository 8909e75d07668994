import { perObject } from "@/common/remember";
import { applicationsOf } from "@/compiler/applications/applications";
import type { Definition } from "@/protocol/definition";
import { groupBy } from "@/protocol/group-by";

/** What messages call the data that a resource manages or mounts: its application, unless that has several of the kind. */
export const dataName = (definition: Definition, resource: string): string =>
  namesIn(definition).get(resource) ?? resource;

const namesIn = perObject(
  (definition: Definition): ReadonlyMap<string, string> =>
    new Map(
      applicationsOf(definition).flatMap(({ name, claims }) =>
        [...groupBy(claims, ({ kind }) => kind).values()].flatMap(([claim, second]) => {
          if (!claim?.data || second) return [];
          const mounts = claim.mounts?.length === 1 ? claim.mounts : [];
          return [claim.data, ...mounts].map((resource) => [resource, name] as const);
        }),
      ),
    ),
);
