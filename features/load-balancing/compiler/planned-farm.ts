import { farmsOf } from "@/features/load-balancing/compiler/read-farms";
import { layoutOf, objectsOf, withFarm, withSettings } from "@/features/load-balancing/compiler/with-farm";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";

/** For previews: the definition with a request's address, servers and rules. */
export function withPlannedFarm(
  definition: Definition,
  request: RequestOf<"farm.create" | "farm.change">,
): Definition {
  if (request.type === "farm.change") {
    const farm = farmsOf(definition).find(({ resource }) => resource === request.resource);
    return farm
      ? withSettings(definition, { ...farm, ...layoutOf(definition, farm.ip, request.settings) })
      : definition;
  }
  const { name, mechanism, address, settings } = request;
  return withFarm(definition, {
    ...objectsOf(name, mechanism),
    ...layoutOf(definition, address, settings),
    mechanism,
    serviceGroup: null,
    isOnline: true,
  });
}
