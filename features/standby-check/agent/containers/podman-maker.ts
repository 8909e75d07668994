import { mkdir, rm } from "node:fs/promises";
import { dirname, posix } from "node:path";
import { type Inspected, networksOf, readContainer } from "@/agent/containers/inspect";
import { parsePodmanCommand } from "@/agent/containers/podman-command";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { assignments, type Maker } from "@/features/standby-check/agent/containers/recipe";

const ENVIRONMENT_FILE = "/run/understudy/container.env";
/** Options that are replaced, or that concern only the first start. */
const DROPPED =
  /^(env(-file|-host|-merge)?|(host)?name|pull|authfile|creds|cert-dir|decryption-key|cidfile|(conmon-)?pidfile|detach(-keys)?|attach|sig-proxy|replace|requires)$/;

const podman = (args: string[], environment = {}) =>
  runCommand("podman", args, { timeoutMs: 0, environment });
const repeated = (option: string, values?: string[] | null) =>
  (values ?? []).map((value) => `--${option}=${value}`);

/** The original options, with the real source of each mount: a path may have been relative, and a volume anonymous. */
function createArguments({ Name, Config, HostConfig, Mounts }: Inspected, image: string): string[] {
  const parsed = parsePodmanCommand(Config.CreateCommand ?? []);
  if (!parsed) throw new Error("the command that created it is unknown");
  const others = new Set(Mounts.filter(({ Type }) => Type === "volume"));
  function sourceAt(target = "") {
    const mount = Mounts.find(
      ({ Destination }) => posix.resolve("/", Destination) === posix.resolve("/", target),
    );
    if (mount) others.delete(mount);
    return mount?.Name || mount?.Source;
  }
  function volume(value: string) {
    const [first, target = first, ...flags] = value.split(":");
    return [sourceAt(target) ?? first, target, ...flags].join(":");
  }
  function mount(value: string) {
    const source =
      /type=(bind|volume)/.test(value) &&
      sourceAt(/(?:^|,)(?:target|dst|dest|destination)=([^,]*)/.exec(value)?.[1]);
    const fields = value.split(",").filter((field) => !/^(src|source)=/.test(field));
    return source ? [...fields, `source=${source}`].join() : value;
  }
  const options = parsed.options
    .filter(({ name }) => !DROPPED.test(name))
    .map(
      ({ name, value }) =>
        `--${name}=${name === "volume" ? volume(value) : name === "mount" ? mount(value) : value}`,
    );
  return [
    `--name=${Name}`,
    // Some programs name their data after the host.
    ...(HostConfig.UTSMode === "host" ? [] : [`--hostname=${Config.Hostname}`]),
    ...options,
    ...[...others].map((each) => `--volume=${each.Name}:${each.Destination}`),
    image,
    ...parsed.command,
  ];
}

async function create(container: Inspected, image: string): Promise<void> {
  const variables = container.Config.Env ?? [];
  const lines = variables.filter((each) => !/[\r\n]/.test(each));
  // Podman takes a variable that is named without a value from its own environment.
  const multiline = Object.fromEntries(
    variables.filter((each) => !lines.includes(each)).map((each) => each.split(/=(.*)/s)),
  );
  await mkdir(dirname(ENVIRONMENT_FILE), { recursive: true });
  await writeAtomically(ENVIRONMENT_FILE, lines.join("\n"), 0o600);
  try {
    const environment = [`--env-file=${ENVIRONMENT_FILE}`, ...repeated("env", Object.keys(multiline))];
    await podman(["create", "--pull=never", ...environment, ...createArguments(container, image)], multiline);
  } finally {
    await rm(ENVIRONMENT_FILE);
  }
}

export const podmanMaker: Maker = {
  // Without an owner here, the first start would change the owner of the service's data.
  volume: ({ Name, Labels }) =>
    podman([
      "volume",
      "create",
      "--opt=o=uid=0,gid=0",
      ...repeated("label", assignments(Labels)),
      "--",
      Name,
    ]),

  network: (name, { subnets, labels, options, internal, dns_enabled, network_dns_servers }) =>
    podman([
      ...["network", "create", `--internal=${internal === true}`, `--disable-dns=${!dns_enabled}`],
      ...repeated(
        "subnet",
        subnets?.map(({ subnet }) => subnet),
      ),
      ...repeated(
        "gateway",
        subnets?.flatMap(({ gateway }) => gateway ?? []),
      ),
      ...repeated("label", assignments(labels)),
      ...repeated("opt", assignments(options)),
      ...repeated("dns", network_dns_servers),
      ...["--", name],
    ]),

  async container(container, image) {
    const { Name: name, NetworkSettings } = container;
    await create(container, image);
    const connected = (await readContainer({ engine: "podman", name }))?.NetworkSettings.Networks;
    for (const network of networksOf(container).filter((each) => !connected?.[each]))
      await podman([
        "network",
        "connect",
        ...repeated("alias", NetworkSettings.Networks?.[network]?.Aliases),
        "--",
        network,
        name,
      ]);
  },
};
