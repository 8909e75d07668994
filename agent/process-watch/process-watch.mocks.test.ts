import { spawn } from "node:child_process";
import { expect, it, onTestFinished, vi } from "vitest";
import { descendants, parseXml } from "@/agent/pacemaker/xml";
import { ProcessWatch } from "@/agent/process-watch/process-watch";
import { recorded, temporaryFolder } from "@/agent/testing/files";
import { sampleResource } from "@/server/clusters/sample-reports";

// Pacemaker has not answered yet.
vi.mock("@/agent/pacemaker/failure-record", async (original) => ({
  ...(await original<object>()),
  tellFailure: () => new Promise(() => {}),
}));

/** The recorded cluster, in which Two runs on bravo, with fast detection for it. */
function cibWith(pidFile: string) {
  const cib = parseXml(recorded("failover-limit/running.xml"));
  const two = [...descendants(cib)].find(
    ({ name, attributes }) => name === "primitive" && attributes.id === "Two",
  );
  two?.children.push(
    parseXml(`<meta_attributes id="m">
      <nvpair id="f" name="understudy-detection" value="fast"/>
      <nvpair id="p" name="understudy-pid-file" value="${pidFile}"/>
    </meta_attributes>`),
  );
  return cib;
}

it("the end of a process is reported before Pacemaker knows it, and holds for two seconds", async () => {
  const child = spawn("sleep", ["60"], { stdio: "ignore" });
  const pidFile = `${temporaryFolder({ pid: `${child.pid}\n` })}/pid`;
  const ended = vi.fn();
  const watch = new ProcessWatch({
    program: "agent/package/process-ends",
    ended,
    told: vi.fn(),
    failed: vi.fn(),
  });
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  onTestFinished(() => {
    now.mockRestore();
    watch.close();
    child.kill("SIGKILL");
  });
  const look = () => watch.follow(cibWith(pidFile), "bravo", [sampleResource("Two", "bravo")]);
  expect(await look()).toMatchObject([{ pid: child.pid, reason: null }]);

  child.kill("SIGKILL");
  await vi.waitFor(() => expect(ended).toHaveBeenCalled(), 5000);
  expect(ended.mock.calls).toEqual([[{ resource: "Two", pid: null, since: null, reason: "ended", pidFile }]]);
  expect(await look()).toMatchObject([{ reason: "ended" }]);
  now.mockReturnValue(2001);
  expect(await look()).toMatchObject([{ reason: "no-process" }]);
});
