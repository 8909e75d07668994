import { expect, it } from "vitest";
import { findObstacle } from "@/features/service-discovery/agent/container-obstacles";
import { startedBefore } from "@/features/service-discovery/agent/container-starts";
import type { Container } from "@/features/service-discovery/agent/host/containers";
import type { Process } from "@/features/service-discovery/agent/host/processes";
import { Unit } from "@/features/service-discovery/agent/host/units";

const containerWith = ({ run = "run", Labels = {}, HostConfig = {}, ...fields }): Container => ({
  engine: "podman",
  Id: "0123456789abcdef",
  Name: "web",
  Created: "2026-01-01T00:00:00Z",
  Image: "1",
  State: { Pid: 2, Running: true, StartedAt: "" },
  Config: { Image: "web", Labels, CreateCommand: `podman ${run} web`.split(" ") },
  HostConfig: { RestartPolicy: { Name: "", MaximumRetryCount: 0 }, ...HostConfig },
  Mounts: [],
  NetworkSettings: {},
  ...fields,
});
const unitWith = (command: string) =>
  new Unit(["Id=web.service", `ExecStart={ path=/bin/x ; argv[]=${command} ; ignore_errors=no }`]);

it.each([
  ["fixed ports", { run: "run -p 80:80 -p [::1]:81:81" }, null, undefined],
  ["a random port", { run: "run -p 127.0.0.1::80" }, null, "random-port"],
  ["a pod", { Pod: "1" }, null, "pod"],
  ["--rm", { HostConfig: { AutoRemove: true } }, null, "removes-itself"],
  ["--rm in a unit", { HostConfig: { AutoRemove: true } }, "podman run --rm --name web web", undefined],
  [
    "a unit and a policy",
    { HostConfig: { RestartPolicy: { Name: "always" } } },
    "podman start -a web",
    "two-starters",
  ],
  ["a unit with its id", {}, "podman start 0123456789ab", "id-in-unit"],
  [
    "files in an anonymous volume of its unit",
    { Mounts: [{ Name: "a".repeat(64), Source: "." }] },
    "podman run --name web web",
    "anonymous-volume",
  ],
  ["a stored secret", { run: "run --secret key" }, null, "option"],
  ["another container's network", { HostConfig: { NetworkMode: "container:1" } }, null, "option"],
  ["Podman's API", { run: "system service" }, null, "command-unknown"],
])("the obstacle of a container with %s", async (_, fields, command, kind) => {
  const units = command ? [unitWith(command)] : [];
  const subject = { id: "web", processes: [], container: containerWith(fields), unit: units[0] };
  expect((await findObstacle(subject, units))?.kind).toBe(kind);
});

it("a unit that runs Compose or a rootless container is an obstacle", async () => {
  const container = containerWith({ Labels: { "com.docker.compose.project.working_dir": "/srv/a" } });
  const units = [unitWith("docker compose -f /srv/a/compose.yml up")];
  expect(await findObstacle({ id: "web", processes: [], container }, units)).toEqual({
    kind: "other-unit",
    about: "web.service",
  });
  expect((await findObstacle({ id: "web", processes: [{ name: "conmon" } as Process] }, []))?.kind).toBe(
    "hidden",
  );
});

it("a Compose service starts after its dependency, also if that is newer", () => {
  const web = containerWith({ Labels: { "com.docker.compose.depends_on": "db:service_started:false" } });
  const db = containerWith({
    Labels: { "com.docker.compose.service": "db" },
    Created: "2026-02-01T00:00:00Z",
  });
  expect([web, db].map((each) => startedBefore(each, [web, db]))).toEqual([[db], []]);
});
