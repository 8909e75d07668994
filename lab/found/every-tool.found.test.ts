import { afterEach, beforeEach, expect, it } from "vitest";
import { adoptAndChange } from "@/lab/found/change-found-cluster";
import { clusterKinds } from "@/lab/found/cluster-kinds";
import { CONF } from "@/lab/found/make-cluster";
import { openStand, type Stand } from "@/lab/stand/stand";

let stand: Stand;
beforeEach(async () => {
  stand = await openStand({ name: `found-${process.pid}`, servers: 3 });
});
afterEach(() => stand?.close());

it.each(Object.entries(clusterKinds))(
  "%s: adopted unchanged, and the engine agrees after each change",
  async (name, kind) => {
    await adoptAndChange(stand, kind);
    if (name !== "pcs with knet") return;
    const conf = await stand.lab.host("alpha").run(["cat", CONF]);
    expect(conf).toContain("cluster_uuid");
    expect(conf).not.toMatch(/device|two_node|expected_votes/);
  },
);
