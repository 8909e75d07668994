import { afterEach, beforeEach, it } from "vitest";
import { adoptAndChange } from "@/lab/found/change-found-cluster";
import { clusterKinds } from "@/lab/found/cluster-kinds";
import { openStand, type Stand } from "@/lab/stand/stand";

let stand: Stand;
beforeEach(async () => {
  stand = await openStand({ name: `found-${process.pid}`, servers: 3 });
});
afterEach(() => stand?.close());

it.each(Object.entries(clusterKinds))(
  "%s: adopted unchanged, and the engine agrees after each change",
  (_, kind) => adoptAndChange(stand, kind),
);
