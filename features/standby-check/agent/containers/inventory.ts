import { isHeld, readHold } from "@/agent/containers/holds";
import { digestOf, readRecipe } from "@/features/standby-check/agent/containers/recipe";
import type { Inventory } from "@/features/standby-check/protocol-tasks";
import { toProblem } from "@/protocol/problem";
import type { NeededContainer } from "@/protocol/service-needs";

/** An engine that does not run has nothing. */
export async function inspectContainer(
  needed: NeededContainer,
): Promise<NonNullable<Inventory["containers"]>[number]> {
  const recipe = await readRecipe(needed).catch((thrown) => {
    if (toProblem(thrown).code !== "command.failed") throw thrown;
  });
  const container = recipe?.container;
  return {
    hasParts:
      needed.volumes.every((name) => recipe?.volumes[name]) &&
      needed.networks.every((name) => recipe?.networks[name]),
    found: container
      ? {
          digest: digestOf(container),
          isRunning: container.State.Running,
          isHeld: isHeld(await readHold(needed), container),
        }
      : null,
  };
}
