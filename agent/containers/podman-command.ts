/** The options of `podman run` that take no value. */
const SWITCHES = new Set(
  [
    "detach disable-content-trust env-host http-proxy init interactive no-healthcheck no-hostname no-hosts oom-kill-disable passwd",
    "privileged publish-all quiet read-only read-only-tmpfs replace rm rmi rootfs sig-proxy tls-verify tty unsetenv-all",
  ].flatMap((names) => names.split(" ")),
);
const LONG_NAMES: Record<string, string> = {
  a: "attach",
  c: "cpu-shares",
  d: "detach",
  e: "env",
  h: "hostname",
  i: "interactive",
  l: "label",
  m: "memory",
  p: "publish",
  P: "publish-all",
  q: "quiet",
  t: "tty",
  u: "user",
  v: "volume",
  w: "workdir",
};

interface PodmanCommand {
  /** With their long names. */
  options: { name: string; value: string }[];
  /** What follows the image. */
  command: string[];
}

/** Null: it is no plain `podman run` or `podman create`. */
export function parsePodmanCommand(argv: readonly string[]): PodmanCommand | null {
  const [verb, ...rest] = argv.slice(argv[1] === "container" ? 2 : 1);
  if (verb !== "run" && verb !== "create") return null;
  const options = [];
  while (rest[0]?.startsWith("-")) {
    const word = rest.shift() ?? "";
    if (word === "--") break;
    const [, long, letter = "", tail = ""] = /^(?:--([^=]+)|-(.))(.*)$/s.exec(word) ?? [];
    const name = long ?? LONG_NAMES[letter];
    if (!name) return null;
    if (tail.startsWith("=")) options.push({ name, value: tail.slice(1) });
    else if (SWITCHES.has(name)) {
      options.push({ name, value: "true" });
      if (tail) rest.unshift(`-${tail}`);
    } else options.push({ name, value: tail || (rest.shift() ?? "") });
  }
  return rest.length > 0 ? { options, command: rest.slice(1) } : null;
}
