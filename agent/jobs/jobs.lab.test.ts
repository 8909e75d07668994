import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "vitest";
import { joinServers } from "@/lab/stand/join-servers";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

/** Holds the installation when the packages are unpacked and not yet configured. */
const HOOK = `#!/bin/sh
[ "$DPKG_HOOK_ACTION" = configure ] && [ -e /usr/sbin/pacemakerd ] || exit 0
echo $$ >/run/held
for _ in $(seq 300); do [ -e /root/go ] || sleep 1; done
`;

let stand: Stand;
let serverIds: string[];
let id: string;
const host = () => stand.lab.host("alpha");
const operation = () => stand.client.call("getOperation", { params: { id } });
const ended = () =>
  until("the operation's end", 200, async () => {
    const now = await operation();
    return now.state !== "running" && now.state !== "accepted" && now;
  });
const install = (id: string) =>
  stand.client.call("requestOperation", { body: { id, type: "packages.install", serverIds } });
const held = (before = "") =>
  until("dpkg to be held", 200, async () => {
    const pid = await host()
      .run(["cat", "/run/held"])
      .catch(() => "");
    return pid !== "" && pid !== before && pid;
  });
const shownSilent = (isSilent: boolean) =>
  until(`the step to show the server as ${isSilent ? "silent" : "answering"}`, 90, async () => {
    const progress = (await operation()).steps.at(-1)?.progress;
    return progress && (progress.silentSince !== null) === isSilent;
  });

beforeAll(async () => {
  stand = await openStand({ name: `jobs-${process.pid}`, servers: 1, clusterPackages: false });
  serverIds = [...(await joinServers(stand.client, [host()])).values()];
  await host().run(["tee", "/root/hook"], { input: HOOK });
  await host().run(["tee", "/etc/dpkg/dpkg.cfg.d/hold"], { input: "pre-invoke=sh /root/hook\n" });
});
afterAll(() => stand?.close());

it("L6: an installation keeps running through restarts of agent and console, and keeps its server busy", async () => {
  id = randomUUID();
  await install(id);
  const pid = await held();
  await host().run(["systemctl", "stop", "understudy-agent"]);
  await shownSilent(true);
  await host().run(["systemctl", "start", "understudy-agent"]);
  await shownSilent(false);
  for (const signal of ["SIGTERM", "SIGKILL"] as const) {
    await stand.console.stop(signal);
    await stand.console.start();
    await expect(install(randomUUID())).rejects.toMatchObject({
      problem: { code: expect.stringContaining("busy") },
    });
    await shownSilent(false);
  }
  expect(await host().run(["cat", `/proc/${pid.trim()}/cmdline`])).toContain("/root/hook");
}, 400_000);

it("starts a killed job again", async () => {
  const pid = await held();
  await host().run(["systemctl", "kill", "--signal=KILL", "--kill-who=main", "understudy-job-*.service"]);
  await held(pid);
  expect((await operation()).state).toBe("running");
});

it("finishes the installation after a power cut, and leaves no service started and nothing behind", async () => {
  await host().crash();
  await host().start();
  await held();
  await host().run(["touch", "/root/go"]);
  expect(await ended()).toMatchObject({ state: "succeeded" });
  expect(await host().run(["dpkg", "--audit"])).toBe("");
  expect(
    await host().run(["systemctl", "show", "--value", "--property=ActiveState,UnitFileState", "corosync"]),
  ).toMatch(/^inactive\sdisabled/);
  const leftovers = [
    "-name",
    "policy-rc.d",
    "-o",
    "-name",
    "request.json",
    "-o",
    "-name",
    "installation.json",
  ];
  expect(await host().run(["find", "/usr/sbin", "/var/lib/understudy", ...leftovers])).toBe("");
}, 400_000);
