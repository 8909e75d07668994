import { beforeAll, describe, expect, it } from "vitest";
import { run } from "@/cli/run";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { version } from "@/package.json";
import { consoleWithOwner, everywhere, testConsole } from "@/server/identity/testing/console-with-people";
import { joinedCluster } from "@/server/testing/joined-cluster";

/** Against a console with two clusters whose agents are not connected: what it does to a real one is e2e/move-group.e2e.ts. */
describe("the command line", { timeout: 60_000 }, () => {
  const scene = consoleWithOwner();
  let env: Record<string, string>;
  beforeAll(async () => {
    const { tested, owner } = scene;
    for (const name of ["shop", "mail"]) {
      const definition = { ...triedDefinition(), name };
      await joinedCluster(tested, owner, { definition, hostPrefix: `${name}-` });
    }
    const made = await scene.makeToken(owner, { rights: everywhere("viewer") }, "service");
    env = { UNDERSTUDY_URL: tested.url, UNDERSTUDY_TOKEN: made.body.secret };
  }, 60_000);

  const understudy = async (line: string, as: Record<string, string> = env) => {
    const told = { out: "", err: "" };
    const exit = await run(line.split(" ").filter(Boolean), as, {
      out: (text) => (told.out += `${text}\n`),
      err: (text) => (told.err += `${text}\n`),
    });
    return { exit, ...told };
  };

  it("shows the state of all clusters, or of the named one, for people and for scripts", async () => {
    const { exit, out } = await understudy("status");
    expect(exit).toBe(0);
    expect(out).toMatch(/^shop: unknown/m);
    expect(out).toMatch(/^mail: unknown/m);
    expect(out).toMatch(/^ {2}Web +unknown/m);
    expect(out).toContain("  RISK  The state of shop is unknown: no agent reports it.");
    expect((await understudy("status shop")).out).not.toContain("mail");
    const listed = JSON.parse((await understudy("status shop --json")).out);
    expect(listed).toMatchObject([{ name: "shop", state: "unknown" }]);
  });

  it("lists the existing names if a name is unknown or ambiguous", async () => {
    expect(await understudy("status nowhere")).toMatchObject({ exit: 2 });
    expect((await understudy("status nowhere")).err).toContain("mail, shop");
    expect((await understudy("offline Web")).err).toContain("in each of mail, shop");
    expect((await understudy("offline Nothing --cluster shop")).err).toContain("There are: ");
    expect((await understudy("drain alpha2 --cluster shop")).err).toContain("There is no node alpha2");
  });

  it("shows the console's reason for a refusal, and that nothing was started", async () => {
    const refused = await understudy("offline Web --cluster shop");
    expect(refused).toMatchObject({ exit: 3, out: "" });
    expect(refused.err).toContain("requires the role operator on this cluster");
    const wrong = await understudy("status", { ...env, UNDERSTUDY_TOKEN: `ust1_${"A".repeat(43)}` });
    expect(wrong).toMatchObject({ exit: 3 });
    expect(wrong.err).toContain("This token is not valid");
  });

  it("what is dangerous takes a reason, and is not done where it waits for a second person's approval", async () => {
    const { clusters, database } = scene.tested.parts;
    const token = await scene.makeToken(scene.owner, { dangerous: true }, "service");
    const as = { ...env, UNDERSTUDY_TOKEN: token.body.secret };
    expect(await understudy("fence beta --cluster shop", as)).toMatchObject({ exit: 2 });
    await scene.person(everywhere("administrator"));
    const shop = clusters.all().find(({ definition }) => definition.name === "shop")?.id ?? "";
    await clusters.setApproval(shop, true);
    const { exit, out, err } = await understudy("fence beta --cluster shop --reason Hangs", as);
    expect([exit, out]).toEqual([4, ""]);
    expect(err).toContain("waits for a second person's approval");
    const { id, request } = await database.prisma.operation.findFirstOrThrow({ where: { state: "waiting" } });
    expect(err).toContain(id);
    expect(request).toMatchObject({ type: "node.fence", action: "reboot", node: "beta", reason: "Hangs" });
  });

  it("says how to reach a console that uses TLS with its own certificate", async () => {
    const secured = await testConsole({ UNDERSTUDY_TLS: "own" });
    const address = `127.0.0.1:${new URL(secured.url).port}`;
    const plain = await understudy("status", { ...env, UNDERSTUDY_URL: `http://${address}` });
    expect(plain.exit).toBe(3);
    expect(plain.err).toContain(`export UNDERSTUDY_URL=https://${address}`);
    const untrusted = await understudy("status", { ...env, UNDERSTUDY_URL: `https://${address}` });
    expect(untrusted.exit).toBe(3);
    expect(untrusted.err).toContain("Set NODE_EXTRA_CA_CERTS");
  });

  it("says what is missing without a console, an address or a token", async () => {
    const lost = await understudy("status", { ...env, UNDERSTUDY_URL: "http://127.0.0.1:1" });
    expect(lost.exit).toBe(3);
    expect(lost.err).toContain("could not be reached");
    for (const bad of ["nowhere", "ftp://x", "http://"])
      expect((await understudy("status", { ...env, UNDERSTUDY_URL: bad })).exit).toBe(2);
    expect((await understudy("status", {})).err).toContain("UNDERSTUDY_TOKEN");
  });

  it("says for serve that the console is not installed, if it is not there", async () => {
    const { exit, out, err } = await understudy("serve", {});
    expect([exit, out]).toEqual([2, ""]);
    expect(err).toContain("The console is not installed here");
  });

  it.each(["backup x", "restore x", "reset-password admin", "audit verify"])(
    "says for %j where it can run, if the console is not there",
    async (line) => {
      const { exit, out, err } = await understudy(line, {});
      expect([exit, out]).toEqual([2, ""]);
      expect(err).toContain("Run it on the console's machine, in the console's folder");
    },
  );

  it("prints its version", async () => {
    expect(await understudy("--version", {})).toMatchObject({
      exit: 0,
      out: expect.stringContaining(version),
    });
  });

  it.each(["", "help", "--help", "-h"])("helps with %j", async (line) => {
    const { exit, out } = await understudy(line, {});
    expect(exit).toBe(0);
    expect(out).toContain("move [options] <group>");
    expect(out).toContain("UNDERSTUDY_TOKEN");
  });

  it.each([
    ...["fly", "move", "move Web", "move Web --to", "move Web Mail --to alpha", "drain", "status --to alpha"],
    ...["offline Web --off", "fence beta", "--unknown", "status -x", "constructor x", "toString x"],
    ...[
      "backup",
      "backup one two",
      "restore",
      "restore x --force",
      "reset-password",
      "audit x",
      "cib adopt",
      "status -V",
    ],
  ])("refuses %j before it asks anything", async (line) => {
    const { exit, out, err } = await understudy(line, {});
    expect([exit, out]).toEqual([2, ""]);
    expect(err).toContain("understudy help");
  });
});
