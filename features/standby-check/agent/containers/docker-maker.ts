import { once } from "node:events";
import { request } from "node:http";
import { posix } from "node:path";
import { text } from "node:stream/consumers";
import type { Inspected } from "@/agent/containers/inspect";
import type { Maker } from "@/features/standby-check/agent/containers/recipe";

/** The Engine API takes what `inspect` shows, and needs no secret in an argument. */
async function post(path: string, body: object): Promise<void> {
  const headers = { "content-type": "application/json" };
  const asking = request({ socketPath: "/run/docker.sock", method: "POST", path, headers, agent: false });
  const [response] = await once(asking.end(JSON.stringify(body)), "response");
  const answer = await text(response);
  if (response.statusCode >= 300) throw new Error(JSON.parse(answer).message);
}

/** Names the anonymous volumes, so that their data has the same path on both servers. */
function mountsOf({ HostConfig, Mounts }: Inspected) {
  const mountAt = (target = "") =>
    Mounts.find(({ Destination }) => Destination === posix.resolve("/", target));
  const binds = HostConfig.Binds?.filter((bind) => bind.includes(":")) ?? [];
  const mounts = HostConfig.Mounts ?? [];
  const given = [
    ...binds.map((bind) => mountAt(bind.split(":")[1])),
    ...mounts.map(({ Target }) => mountAt(Target)),
  ];
  const others = Mounts.filter((mount) => mount.Name && !given.includes(mount));
  return {
    Binds: [...binds, ...others.map(({ Name, Destination }) => `${Name}:${Destination}`)],
    Mounts: mounts.map((mount) => ({ ...mount, Source: mount.Source || mountAt(mount.Target)?.Name })),
  };
}

export const dockerMaker: Maker = {
  volume: ({ Name, Labels, Options }) => post("/volumes/create", { Name, Labels, DriverOpts: Options }),

  network: (Name, { Driver, EnableIPv4, EnableIPv6, IPAM, Internal, Attachable, Options, Labels }) =>
    post("/networks/create", {
      Name,
      Driver,
      EnableIPv4,
      EnableIPv6,
      IPAM,
      Internal,
      Attachable,
      Options,
      Labels,
    }),

  async container(container, Image) {
    const { Name, Config, HostConfig, NetworkSettings } = container;
    // Before API 1.44, a new container can have only one network.
    const [first, ...others] = Object.entries(NetworkSettings.Networks ?? {})
      .map(
        ([name, { Aliases, IPAMConfig, Links, DriverOpts }]) =>
          [name, { Aliases, IPAMConfig, Links, DriverOpts }] as const,
      )
      .sort(
        ([one], [other]) => Number(other === HostConfig.NetworkMode) - Number(one === HostConfig.NetworkMode),
      );
    await post(`/containers/create?name=${Name}`, {
      ...Config,
      ...(HostConfig.UTSMode === "host" && { Hostname: "" }),
      Image,
      HostConfig: {
        ...HostConfig,
        ...mountsOf(container),
        NetworkMode: first?.[0] ?? HostConfig.NetworkMode,
        RestartPolicy: { Name: "no" },
      },
      NetworkingConfig: { EndpointsConfig: Object.fromEntries(first ? [first] : []) },
    });
    for (const [network, EndpointConfig] of others)
      await post(`/networks/${encodeURIComponent(network)}/connect`, { Container: Name, EndpointConfig });
  },
};
