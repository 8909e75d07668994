import { spawn } from "node:child_process";
import { once } from "node:events";
import { expect, it, onTestFinished } from "vitest";
import { ControllerWaker } from "@/agent/fencing/controller-waker";
import { parseXml } from "@/agent/pacemaker/xml";

const HANDLER = "$SIG{PIPE} = sub {};";

/** A waker for a real process that runs `setUp` and then `script`. */
async function watching(setUp: string, script: string, { option = "true" } = {}) {
  const child = spawn("perl", ["-e", `${setUp} $| = 1; print "ready"; ${script}`]);
  onTestFinished(() => void child.kill());
  await once(child.stdout, "data");
  const waker = new ControllerWaker(async () => child.pid ?? null);
  waker.follow(
    parseXml(`<cib><configuration><crm_config><cluster_property_set>
      <nvpair name="understudy-wake-controller" value="${option}"/>
    </cluster_property_set></crm_config></configuration></cib>`),
  );
  return waker;
}

it("a process that sleeps again and again gets ten signals", async () => {
  expect(await (await watching(HANDLER, "sleep 20 for 1..20")).nodeLost(Date.now())).toBe(10);
});

it.each([
  ["waits for input", HANDLER, "<STDIN>", {}, 1800],
  ["would be killed by it", "", "sleep 20", {}, 1800],
  ["is in a cluster that switched this off", HANDLER, "sleep 20", { option: "Off" }, 0],
  ["lost a node more than two seconds ago", HANDLER, "sleep 20", {}, 2100],
])("no signal is sent to a process that %s", async (_, setUp, script, cluster, agoMs) => {
  expect(await (await watching(setUp, script, cluster)).nodeLost(Date.now() - agoMs)).toBe(0);
});
