import { afterEach, beforeAll, describe, expect, it } from "vitest";
import { Demo, endDemos, remains } from "@/lab/demo/testing/demo-process";
import { command } from "@/lab/run-command";
import { run } from "@/lab/stand/build";
import { fetchPage, servedBy } from "@/lab/stand/web-page";

beforeAll(() => run("npm", ["run", "--silent", "build"], () => {}), 240_000);
afterEach(endDemos, 60_000);

describe("npm run demo", () => {
  it("makes a cluster that serves a page also after a pulled cable, refuses to run twice, and leaves nothing behind", async () => {
    const demo = new Demo();
    await demo.says("Console ready: http://localhost:3000", 150);
    const address = /answers at http:\/\/([\d.]+)\//.exec(demo.output)?.[1] ?? "";
    expect(await fetchPage(address)).toMatch(/^served by (alpha|bravo)$/);
    expect((await fetch("http://localhost:3000/healthz")).ok).toBe(true);

    await demo.says("servers can now install", 180);
    const lab = [process.execPath, "--import", "tsx", "lab/cli.ts", "--name", "demo"];
    const simulated = ["exec", "alpha", "--", "apt-get", "install", "--simulate", "postgresql"];
    expect(await command([...lab, ...simulated])).toContain("Inst postgresql ");
    await command([...lab, "install", "charlie", "unison"], { timeoutMs: 60_000 });
    expect(await command([...lab, "exec", "charlie", "--", "unison", "-version"])).toContain("version");

    const page = await fetchPage(address);
    const [owner, standby] = page?.endsWith("alpha") ? ["alpha", "bravo"] : ["bravo", "alpha"];
    await command([...lab, "unplug", owner, "public"]);
    await servedBy(address, standby);

    const second = new Demo();
    await second.ended;
    expect(second.output).toMatch(/the demo runs already \(process \d+\)/);
    expect(await fetchPage(address)).toMatch(/^served by/);

    demo.signal("SIGINT");
    await demo.ended;
    expect(demo.output).toContain("everything is taken down");
    expect(await remains()).toEqual([]);
  }, 400_000);

  it("recovers after it was killed", async () => {
    const killed = new Demo();
    await killed.says("console: starting", 60);
    killed.signal("SIGKILL");
    await killed.ended;
    expect(await remains()).not.toEqual([]);

    const demo = new Demo();
    await demo.says("taking its remains down first", 30);
    await demo.says("Console ready: http://localhost:3000", 150);
    demo.signal("SIGINT");
    await demo.ended;
    expect(await remains()).toEqual([]);
  }, 300_000);

  it("starts the console alone where namespaces are forbidden, and says what is missing", async () => {
    const demo = new Demo({ prefix: ["setpriv", "--bounding-set=-sys_admin", "--inh-caps=-sys_admin"] });
    await demo.says("Console ready: http://localhost:3000", 90);
    expect(demo.output).toMatch(/Namespaces are forbidden here/);
    expect(demo.output).toMatch(/Join a server/);
    demo.signal("SIGINT");
    await demo.ended;
    expect(await remains()).toEqual([]);
  }, 150_000);
});
