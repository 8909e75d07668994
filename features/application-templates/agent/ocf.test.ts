import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { parseAgentMetadata } from "@/agent/pacemaker/agent-metadata";
import { runCommand } from "@/agent/run-command";
import { webCheck } from "@/features/application-templates/templates/template";

const agents = fileURLToPath(new URL("ocf", import.meta.url));
let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "understudy-ocf-"));
});
afterEach(async () => {
  for (const file of await readdir(folder)) await rm(join(folder, file), { recursive: true });
});
afterAll(() => rm(folder, { recursive: true, force: true }));

/** Exit codes of resource agents. */
const [SUCCESS, FAILED, NOT_INSTALLED, NOT_CONFIGURED, NOT_RUNNING] = [0, 1, 5, 6, 7];

/** Runs an action as the cluster does: parameters in the environment. */
function act(
  agent: "address" | "answer" | "program" | "nginx",
  action: string,
  parameters: Record<string, string> = {},
) {
  const given = Object.entries(parameters).map(([name, value]) => [`OCF_RESKEY_${name}`, value]);
  return runCommand(join(agents, agent), [action], {
    accept: "any",
    environment: {
      HA_RSCTMP: folder,
      OCF_ROOT: folder,
      OCF_RESOURCE_INSTANCE: "Shop",
      OCF_RESKEY_CRM_meta_timeout: "7000",
      ...Object.fromEntries(given),
    },
  });
}
const exitOf = async (...call: Parameters<typeof act>) => (await act(...call)).exitCode;

it.each(["address", "answer", "program", "nginx"] as const)(
  "%s describes itself in both languages",
  async (agent) => {
    const { stdout } = await act(agent, "meta-data");
    const metadata = parseAgentMetadata(`ocf:understudy:${agent}`, stdout);
    expect(metadata.actions.map(({ name }) => name)).toContain("validate-all");
    for (const { shortDescription, longDescription } of [metadata, ...metadata.parameters])
      for (const text of [shortDescription, longDescription])
        expect([text.en, text.zh]).toEqual([
          expect.stringMatching(/\w/),
          expect.stringMatching(/\p{sc=Han}/u),
        ]);
  },
);

it.each([
  "",
  "10.0.0",
  "10.0.0.256",
  "10.0.0.1/24",
  "10.0.0.01",
  "10.0.0.1.",
  "10.0.0.1\n",
  "2001:db8::1",
  "-h",
])("the address agent refuses %j", async (ip) => {
  expect(await act("address", "validate-all", { ip })).toMatchObject({
    exitCode: NOT_CONFIGURED,
    stderr: expect.stringContaining("is not an IPv4 address"),
  });
});

describe("the check of an answer", () => {
  let server: Server | null = null;
  afterEach(async () => {
    await new Promise((resolve) => (server ? server.close(resolve) : resolve(null)));
    server = null;
  });
  /** A server on loopback that says `greeting` and answers each line with `answer`. */
  async function serve(greeting: string, answer = "") {
    server = createServer((socket) => {
      socket.on("error", () => undefined);
      socket.write(greeting);
      socket.on("data", () => socket.end(answer));
    });
    await new Promise<void>((resolve) => server?.listen(0, "127.0.0.1", resolve));
    return { address: "127.0.0.1", port: String((server.address() as AddressInfo).port) };
  }

  it("runs only where it was started, whatever answers there", async () => {
    const at = await serve("220 mail ready\r\n");
    const parameters = { ...at, expect: "^220 " };
    expect(await exitOf("answer", "monitor", parameters)).toBe(NOT_RUNNING);
    expect(await exitOf("answer", "start", parameters)).toBe(SUCCESS);
    expect(await exitOf("answer", "monitor", parameters)).toBe(SUCCESS);
    expect(await exitOf("answer", "stop", parameters)).toBe(SUCCESS);
    expect(await exitOf("answer", "monitor", parameters)).toBe(NOT_RUNNING);
  });

  it("sends what it is told to, and says what came instead of the expected answer", async () => {
    const at = await serve("", "HTTP/1.1 503 Busy\r\n\r\n");
    const asked = { ...at, send: String.raw`GET / HTTP/1.0\r\n\r\n` };
    expect(await exitOf("answer", "start", { ...asked, expect: "^HTTP/1\\.[01] 5" })).toBe(SUCCESS);
    const refused = await act("answer", "monitor", { ...asked, expect: "^HTTP/1\\.[01] [1-4]" });
    expect(refused).toMatchObject({
      exitCode: FAILED,
      stderr: expect.stringMatching(/ocf-exit-reason:unexpected answer at 127.0.0.1 port \d+: HTTP\/1.1 503/),
    });
  });

  it.each([
    ["", "true", SUCCESS],
    ["", "false", FAILED],
    ["HTTP/1.1 503 Busy", "true", FAILED],
  ])("ends for the answer %j and may_close=%s with %i", async (answer, may_close, exitCode) => {
    const asked = { ...(await serve("", answer)), send: "GET", expect: "^HTTP/1.1 2", may_close };
    expect(await exitOf("answer", "start", asked)).toBe(exitCode);
  });

  it("is patient with a short silence, and fails at once after a long one", async () => {
    const at = await serve("");
    expect(await exitOf("answer", "start", at)).toBe(SUCCESS);
    await new Promise((resolve) => server?.close(resolve));
    server = null;
    expect(await exitOf("answer", "monitor", { ...at, patience: "60" })).toBe(SUCCESS);
    expect(await exitOf("answer", "monitor", at)).toBe(FAILED);
    await act("answer", "stop", at);
    const began = performance.now();
    expect(await exitOf("answer", "start", { ...at, CRM_meta_timeout: "60000" })).toBe(FAILED);
    expect(performance.now() - began).toBeLessThan(8000);
  });

  const noted = (kind: string) =>
    readFile(join(folder, `understudy-answer-Shop.${kind}`), "utf8").catch(() => null);

  it("notes an error status for the console, and does not fail", async () => {
    const asked = {
      ...(await serve("", "HTTP/1.1 503 Busy\r\n\r\n")),
      send: "GET",
      expect: webCheck.expect ?? "",
    };
    expect(await exitOf("answer", "start", asked)).toBe(SUCCESS);
    expect(await noted("findings")).toBe(`error\t127.0.0.1:${asked.port}\t503 Busy\n`);
    await act("answer", "stop", asked);
    expect(await noted("findings")).toBeNull();
  });

  it("leaves a silent unit to its own resource, and does not fail if it cannot ask", async () => {
    const asked = { units: "db.service web.service" };
    expect(await exitOf("answer", "start", asked)).toBe(SUCCESS);
    expect(await noted("findings")).toBe("unchecked\t\t\n");
    await mkdir(join(folder, "lib/understudy"), { recursive: true });
    const helper = "#!/bin/sh\necho 'db.service is frozen; web.service is frozen'\n";
    await writeFile(join(folder, "lib/understudy/check-service"), helper, { mode: 0o755 });
    const watched = await act("answer", "monitor", { ...asked, CRM_meta_on_fail: "ignore" });
    expect([watched.exitCode, await noted("silent")]).toEqual([FAILED, null]);
    expect(await exitOf("answer", "monitor", asked)).toBe(SUCCESS);
    expect(await noted("silent")).toBe("db.service is frozen\nweb.service is frozen\n");
  });

  it("asks by a command instead, without a shell", async () => {
    const command = "/usr/bin/test 'a b;exit' = \"a b;exit\"";
    expect(await exitOf("answer", "start", { command })).toBe(SUCCESS);
    expect(await exitOf("answer", "monitor", { command: "/bin/false" })).toBe(FAILED);
  });

  it("refuses parameters that could never work", async () => {
    const refused: Record<string, string>[] = [{}, { port: "web" }, { port: "80", expect: "(" }];
    for (const bad of refused) expect(await exitOf("answer", "validate-all", bad)).toBe(NOT_CONFIGURED);
    expect(await exitOf("answer", "validate-all", { port: "80", expect: "^OK" })).toBe(SUCCESS);
  });
});

describe("a program with its own commands", () => {
  const script = () => join(folder, "shop control");
  const running = () => join(folder, "it runs; $HOME");
  /** Start, stop and status of a program that is a file. */
  async function commands() {
    await writeFile(
      script(),
      '#!/bin/sh\ncase "$1" in start) : >"$2" ;; stop) rm "$2" ;; status) test -e "$2" ;; esac\n',
      { mode: 0o755 },
    );
    const command = (action: string) => `"${script()}" ${action} '${running()}'`;
    return { start: command("start"), stop: command("stop"), status: command("status") };
  }

  it("starts, is checked and stops; each twice does no harm", async () => {
    const shop = await commands();
    expect(await exitOf("program", "validate-all", shop)).toBe(SUCCESS);
    expect(await exitOf("program", "monitor", shop)).toBe(NOT_RUNNING);
    for (const action of ["start", "start", "monitor"])
      expect(await exitOf("program", action, shop)).toBe(SUCCESS);
    for (const action of ["stop", "stop"]) expect(await exitOf("program", action, shop)).toBe(SUCCESS);
    expect(await exitOf("program", "monitor", shop)).toBe(NOT_RUNNING);
  });

  it.each([
    ["fails", "/bin/false"],
    ["is missing", "/srv/shop/none"],
  ])("is failed, and is really stopped, if its status command %s while it runs (L3)", async (_, status) => {
    const shop = await commands();
    await act("program", "start", shop);
    expect(await exitOf("program", "monitor", { ...shop, status })).toBe(FAILED);
    expect(existsSync(running())).toBe(true);
    expect(await exitOf("program", "stop", { ...shop, status })).toBe(SUCCESS);
    expect(existsSync(running())).toBe(false);
  });

  it("does not report a stop if its script disappeared while it ran (L3)", async () => {
    const shop = await commands();
    await writeFile(running(), "");
    expect(await exitOf("program", "monitor", shop)).toBe(SUCCESS);
    await rm(script());
    expect(await act("program", "stop", shop)).toMatchObject({
      exitCode: FAILED,
      stderr: expect.stringContaining("the stop command is missing"),
    });
  });

  it("does not report a stop while the process in its PID file hangs, whatever its commands say (L3)", async () => {
    const hung = spawn("sleep", ["60"]);
    onTestFinished(() => void hung.kill());
    const shop = { ...(await commands()), pidfile: join(folder, "shop.pid") };
    await writeFile(shop.pidfile, `${hung.pid}\n`);
    await act("program", "start", shop);
    await rm(running());
    expect(await exitOf("program", "stop", shop)).toBe(FAILED);
    hung.kill();
    await once(hung, "exit");
    expect(await exitOf("program", "stop", shop)).toBe(SUCCESS);
  });

  it.each([
    ["never became healthy", { start: "/bin/false" }],
    ["replaced the one that was healthy", {}],
  ])("does not report a stop while a process lives that %s (L3)", async (_, change) => {
    const pidfile = join(folder, "shop.pid");
    const shop = { ...(await commands()), pidfile, ...change };
    await act("program", "start", shop);
    const unhealthy = spawn("sleep", ["60"]);
    onTestFinished(() => void unhealthy.kill());
    await writeFile(pidfile, `${unhealthy.pid}\n`);
    const failing = { ...shop, status: "/bin/false", stop: `/bin/rm ${pidfile} ${pidfile}` };
    expect(await exitOf("program", "stop", failing)).toBe(FAILED);
    expect(await exitOf("program", "stop", failing)).toBe(FAILED);
    unhealthy.kill();
    await once(unhealthy, "exit");
    expect(await exitOf("program", "stop", failing)).toBe(SUCCESS);
  });

  it("stops after a failed start although a stale PID file names an older process", async () => {
    const shop = { ...(await commands()), start: "/bin/false", pidfile: join(folder, "shop.pid") };
    await writeFile(shop.pidfile, `${process.pid}\n`);
    await act("program", "start", shop);
    expect(await exitOf("program", "stop", shop)).toBe(SUCCESS);
  });

  it("stops with a command that also kills itself, as pkill -f may", async () => {
    const shop = await commands();
    await act("program", "start", shop);
    const stop = `/bin/sh -c '"$@"; kill $$' - ${shop.stop}`;
    expect(await exitOf("program", "stop", { ...shop, stop })).toBe(SUCCESS);
  });

  it("stops without an error after it crashed, although its stop command fails then", async () => {
    const shop = await commands();
    await act("program", "start", shop);
    await rm(running());
    expect(await exitOf("program", "stop", shop)).toBe(SUCCESS);
  });

  it("is stopped on a node that never had its script, also after a start was tried", async () => {
    const shop = await commands();
    await rm(script());
    expect(await exitOf("program", "monitor", shop)).toBe(NOT_RUNNING);
    expect(await exitOf("program", "start", shop)).toBe(NOT_INSTALLED);
    expect(await exitOf("program", "stop", shop)).toBe(SUCCESS);
  });

  it("fails with a reason when a command fails", async () => {
    const shop = { ...(await commands()), start: "/bin/false" };
    expect(await act("program", "start", shop)).toMatchObject({
      exitCode: FAILED,
      stderr: expect.stringContaining("the start command ended with 1"),
    });
  });

  it.each<[object, number, string]>([
    [{ stop: "" }, NOT_CONFIGURED, "the stop command is missing"],
    [{ start: "'/bin/true" }, NOT_CONFIGURED, "quotes are not closed"],
    [{ start: "true" }, NOT_CONFIGURED, "the start command needs the full path"],
    [{ status: "/srv/shop/none" }, NOT_INSTALLED, "couldn't find command: /srv/shop/none"],
  ])("with %o is refused", async (change, exitCode, text) => {
    const refused = await act("program", "validate-all", { ...(await commands()), ...change });
    expect(refused).toMatchObject({ exitCode, stderr: expect.stringContaining(text) });
  });
});

describe("nginx", () => {
  const pidFile = () => join(folder, "web.pid");
  /** A daemon that names and groups its processes as nginx does, and whose PID file is set in an included file. */
  async function parameters() {
    const [httpd, configfile] = [join(folder, "httpd"), join(folder, "nginx.conf")];
    const daemon = `#!/usr/bin/perl
exit 0 if fork;
setpgrp; close STDOUT; close STDERR;
$0 = 'nginx: master process';
if (my $worker = fork) { open(my $file, '>', '${pidFile()}'); syswrite($file, "$$ $worker") }
sleep 60;`;
    await writeFile(httpd, daemon, { mode: 0o755 });
    await writeFile(configfile, "# pid /run/other.pid;\ninclude *.part;\n");
    await writeFile(join(folder, "main.part"), `pid "${pidFile()}";`);
    return { httpd, configfile };
  }
  const commandLine = (pid: number) => readFile(`/proc/${pid}/cmdline`, "utf8").catch(() => "");

  it("is still found, and stopped, after its PID file was deleted (L3)", async () => {
    const web = await parameters();
    await act("nginx", "start", web);
    const processes = (await readFile(pidFile(), "utf8")).split(" ").map(Number);
    await rm(pidFile());
    expect(await exitOf("nginx", "monitor", web)).toBe(SUCCESS);
    expect(await exitOf("nginx", "stop", web)).toBe(SUCCESS);
    expect(await Promise.all(processes.map(commandLine))).toEqual(["", ""]);
  });

  it("is found by an included pid directive, and its stop ends the workers of a killed master", async () => {
    const web = await parameters();
    expect([await exitOf("nginx", "monitor", web), await exitOf("nginx", "start", web)]).toEqual([
      NOT_RUNNING,
      SUCCESS,
    ]);
    const [master, worker] = (await readFile(pidFile(), "utf8")).split(" ").map(Number) as [number, number];
    process.kill(master, "SIGKILL");
    await expect.poll(() => exitOf("nginx", "monitor", web), { timeout: 10_000 }).toBe(NOT_RUNNING);
    expect(await commandLine(worker)).toMatch(/^nginx: /);
    expect(await exitOf("nginx", "stop", web)).toBe(SUCCESS);
    expect(await commandLine(worker)).toBe("");
  });
});
