import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { Bench } from "@/features/database-replication/testing/bench";
import { engines } from "@/features/database-replication/testing/database-scene";
import { mariadbPasts } from "@/lab/database-pasts/mariadb";
import { isHarmless, making, type Past, placesOf, undoing } from "@/lab/database-pasts/past";
import { postgresqlPasts } from "@/lab/database-pasts/postgresql";

vi.setConfig({ testTimeout: 600_000 });

describe.each(engines)("%s", (engine) => {
  const pasts = engine === "mariadb" ? mariadbPasts : postgresqlPasts;
  const rows = (key: "refused" | "shown") =>
    pasts.flatMap((past) => (past[key] ? [[past.name, past, past[key]] as const] : []));
  let bench: Bench;
  const open = async () => {
    bench = await Bench.open(engine);
  };

  async function play(past: Past, script: (past: Past) => string): Promise<void> {
    const primary = bench.primary ?? bench.alpha;
    for (const node of placesOf(
      past,
      primary,
      bench.nodes.filter((each) => each !== primary),
    ))
      await bench.sh(node, script(past));
  }

  /** Monitors begin one only twice a minute. */
  const survey = () => Promise.all(bench.nodes.map((node) => bench.act(node, "survey")));

  async function expectHarmless(): Promise<void> {
    // The second crash meets servers that have restarted with the settings.
    await bench.expectToSurviveCrash();
    await bench.expectToSurviveCrash();
    for (const { name, proof } of pasts) if (proof) expect(await bench.query(proof[0]), name).toBe(proof[1]);
  }

  describe("before the set-up", () => {
    beforeAll(open);
    afterAll(() => bench?.close());

    it.each(rows("refused"))("%s is refused by name", async (_name, past, sentence) => {
      onTestFinished(() => play(past, undoing));
      await play(past, making);
      await expect(bench.inspect()).rejects.toThrow(sentence);
    });

    it("a server with all the other pasts survives crashes with nothing lost", async () => {
      for (const past of pasts.filter(isHarmless)) await play(past, making);
      await bench.setUp();
      await expectHarmless();
    });
  });

  describe("while it replicates", () => {
    beforeAll(() => open().then(() => bench.setUp()));
    afterAll(() => bench?.close());

    it.each(rows("shown"))(
      "%s is shown as not protected, until it is repaired (L2)",
      async (_name, past, sentence) => {
        await play(past, making);
        if (past.byHand) await survey();
        await bench.until(({ state, sentences }) => state === "alone" && sentence.test(sentences), 30);
        await bench.write(2);
        await (past.byHand ? play(past, undoing).then(survey) : bench.repair());
        await bench.protected();
      },
    );

    it("the repaired servers take all the other changes, and survive crashes with nothing lost", async () => {
      for (const past of pasts.filter(isHarmless)) await play(past, making);
      await bench.protected();
      await expectHarmless();
    });
  });
});
