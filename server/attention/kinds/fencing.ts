import { canFence, isProven } from "@/protocol/fencing";
import { hastyDevices } from "@/protocol/head-start";
import { phrase } from "@/protocol/phrase";
import type { FindTrouble } from "@/server/attention/situation";
import { nodesNotCovered, unfenceable } from "@/server/clusters/unfenceable";

/** A fence device that moves to another node is stopped for a moment. */
const MOVES_WITHIN_MS = 5000;

export const fencingOff: FindTrouble = ({ cluster }) =>
  cluster.fencing.enabled === false
    ? [
        {
          kind: "fencing-off",
          level: "at-risk",
          about: { kind: "cluster", name: cluster.name },
          phrase: phrase("attention.fencing-off"),
          causes: [],
          since: null,
          remedies: [
            { do: "configure", what: "fencing" },
            { do: "configure", what: "watchdog" },
          ],
        },
      ]
    : [];

/** Nodes without a fence device. A device that is broken counts here: it has its own item. */
export const nodeUnfenceable: FindTrouble = ({ cluster, definition }) => {
  const { enabled, devices } = cluster.fencing;
  if (enabled !== true) return [];
  const nodes = nodesNotCovered(definition, Object.values(devices));
  const first = Object.keys(devices)[0];
  if (first === undefined && nodes.length > 0)
    return [
      {
        kind: "node-unfenceable",
        level: "at-risk",
        about: { kind: "cluster", name: cluster.name },
        phrase: phrase("attention.no-fence-device"),
        causes: [],
        since: null,
        remedies: [{ do: "configure", what: "fence-device" }],
      },
    ];
  return nodes.map((node) => ({
    kind: "node-unfenceable",
    level: "at-risk",
    about: { kind: "node", name: node },
    since: null,
    phrase: phrase("attention.node-unfenceable", { node }),
    causes: [],
    remedies: [
      { do: "edit-fence-device", device: first ?? "" },
      { do: "configure", what: "fence-device" },
    ],
  }));
};

export const fenceDeviceFailed: FindTrouble = ({ cluster, definition, previous, now }) => {
  const { enabled, devices } = cluster.fencing;
  if (enabled !== true || cluster.quorum?.quorate === false) return [];
  const unprotected = unfenceable(definition, enabled, devices, cluster.fencing.watchdog);
  // A paused node runs no fence device.
  const mayRun = Object.values(cluster.nodes).some(
    ({ state }) => !["paused", "draining", "down"].includes(state),
  );
  const isListed = (name: string) =>
    previous?.attention.some(({ kind, about }) => kind === "fence-device-failed" && about.name === name);
  return Object.values(devices)
    .filter(({ state }) => state === "failed" || state === "blocked" || (state === "offline" && mayRun))
    .filter(({ name, reason, since }) => {
      const mayBeMoving =
        reason?.code === "reason.not-started" && since !== null && now - since < MOVES_WITHIN_MS;
      return !mayBeMoving || isListed(name);
    })
    .map(({ name, reason, since, plugs }) => ({
      kind: "fence-device-failed",
      level: "at-risk",
      about: { kind: "fence-device", name },
      since,
      phrase: phrase(
        unprotected.some((node) => canFence(plugs, node))
          ? "attention.fence-device-failed"
          : "attention.fence-device-replaced",
        { device: name },
      ),
      causes: reason ? [reason] : [],
      remedies: [
        { do: "clean", resource: name, node: null },
        { do: "show-log", resource: name, node: null },
        { do: "edit-fence-device", device: name },
      ],
    }));
};

/** Online devices that have not been tested since their last change. */
export const fenceDeviceUntested: FindTrouble = ({ cluster }) =>
  cluster.fencing.enabled !== true
    ? []
    : Object.values(cluster.fencing.devices)
        .filter(
          ({ test, plugs, state }) => state === "online" && !isProven(test) && Object.keys(plugs).length > 0,
        )
        .map(({ name, test }) => {
          const silent = test?.current ? test.answers.filter(({ power }) => power === null) : [];
          const namesOf = (end: "from" | "target") =>
            [...new Set(silent.map((answer) => answer[end]))].join(", ");
          return {
            kind: "fence-device-untested",
            level: "at-risk",
            about: { kind: "fence-device", name },
            phrase:
              silent.length > 0
                ? phrase("attention.fence-device-silent", {
                    device: name,
                    nodes: namesOf("from"),
                    targets: namesOf("target"),
                  })
                : phrase("attention.fence-device-untested", { device: name }),
            causes: [],
            since: null,
            remedies: [
              { do: "test-fencing", device: name },
              ...(silent.length > 0 ? [{ do: "edit-fence-device" as const, device: name }] : []),
            ],
          };
        });

/** Devices that answer too slowly for their fencing delay: two nodes that lose contact may fence each other. */
export const fenceDelayShort: FindTrouble = ({ cluster }) =>
  (cluster.fencing.enabled === true ? hastyDevices(cluster) : []).map(({ name, node, seconds, needed }) => ({
    kind: "fence-delay-short",
    level: "at-risk",
    about: { kind: "fence-device", name },
    phrase: phrase("attention.fence-delay-short", { device: name, node, delay: seconds, needed }),
    causes: [],
    since: null,
    remedies: [{ do: "edit-fence-device", device: name }],
  }));
