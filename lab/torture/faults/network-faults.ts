import { firstNetworks, type NetworkName } from "@/lab/layout";
import type { Inject } from "@/lab/torture/faults/scene";
import { repeat } from "@/lab/torture/repeat";

const FLAP_MS = 500;

const loss =
  (percent: number): Inject =>
  async ({ stage }) => {
    await stage.stand.lab.loseFrames(percent);
    return () => stage.stand.lab.loseNoFrames();
  };

const pulled =
  (...networks: NetworkName[]): Inject =>
  async ({ host }) => {
    for (const network of networks) await host.unplug(network);
    return async () => {
      for (const network of networks) await host.plug(network);
    };
  };

const flapping: Inject = async ({ host }) => {
  let isPlugged = true;
  const end = repeat(FLAP_MS, () => {
    isPlugged = !isPlugged;
    return (isPlugged ? host.plug("private") : host.unplug("private")).catch(() => {}); // off meanwhile
  });
  return () => end().then(() => host.plug("private"));
};

export const networkFaults = {
  "heartbeat-cable": pulled("private"),
  "all-cables": pulled(...firstNetworks),
  "client-cable": pulled("public"),
  partition: async ({ stage, host }) => {
    await stage.stand.lab.partition([host.name]);
    return () => stage.stand.lab.heal();
  },
  "one-way-loss": async ({ stage, host }) => {
    await stage.stand.lab.loseFrames(100, host.name);
    return () => stage.stand.lab.loseNoFrames();
  },
  "loss-1": loss(1),
  "loss-5": loss(5),
  "loss-20": loss(20),
  flapping,
  "flapping-for-a-minute": flapping,
} satisfies Record<string, Inject>;
