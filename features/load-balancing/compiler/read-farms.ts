import { z } from "zod";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { FARM_AGENT } from "@/features/load-balancing/protocol";
import {
  checkSchema,
  mechanismSchema,
  memberSchema,
  settingsShape,
} from "@/features/load-balancing/protocol-settings";
import type { Definition } from "@/protocol/definition";
import { addressOfResource } from "@/protocol/resource-claims";

/** How the id of the order after the service's clone ends. */
export const SERVICE_ORDER = ".farm-service";

const json = z.string().transform((text): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
});

const parametersSchema = z.object({
  ip: z.string(),
  mechanism: mechanismSchema,
  subnet: z.string(),
  /** A new farm has at least two. An eviction can leave one. */
  servers: json.pipe(z.array(memberSchema).min(1).max(16)),
  rules: json.pipe(settingsShape.rules),
  check: json.pipe(checkSchema),
});

/** A farm's settings with each server's place in the network. */
export type FarmLayout = Omit<z.infer<typeof parametersSchema>, "mechanism">;

export interface DefinedFarm extends z.infer<typeof parametersSchema> {
  /** The group with the address: with shares, the clone itself. */
  name: string;
  clone: string;
  resource: string;
  /** HAProxy's floating address. */
  addressResource: string | null;
  serviceGroup: string | null;
  isOnline: boolean;
}

/** Farms are recognised by their resource agent and address, so their groups can be renamed. */
export function farmsOf(definition: Definition): DefinedFarm[] {
  const all = groupsOf(definition).flatMap((group) =>
    group.resources.map((resource) => ({ group, resource })),
  );
  return all.flatMap(({ group, resource }): DefinedFarm[] => {
    const farm = resource.type === FARM_AGENT && parametersSchema.safeParse(resource.parameters).data;
    if (!farm) return [];
    const floating = all.find(
      (each) => each.resource !== resource && addressOfResource(each.resource) === farm.ip,
    );
    const [serviceGroup = null] = (definition.configuration.constraints ?? []).flatMap((each) =>
      each.element === "rsc_order" && each.thenResource === group.name && each.id.endsWith(SERVICE_ORDER)
        ? [each.firstResource]
        : [],
    );
    return [
      {
        ...farm,
        name: (floating?.group ?? group).name,
        clone: group.name,
        resource: resource.name,
        addressResource: floating?.resource.name ?? null,
        serviceGroup,
        isOnline: [group, resource, floating?.group, floating?.resource].every(
          (each) => each?.online ?? true,
        ),
      },
    ];
  });
}
