// Runs alone: only one demo can run at a time.
import { afterEach, expect, it } from "vitest";
import { Demo, endDemos, remains } from "@/lab/demo/testing/demo-process";
import { shopLedger } from "@/lab/plain-server/shop";

afterEach(endDemos, 60_000);

it("the demo has a shop to protect, which takes the suggested order", async () => {
  const demo = new Demo({ options: ["--protect"] });
  await demo.says("Ctrl-C takes everything down", 600);
  const order = new URL(/curl -X POST '(.+)'/.exec(demo.output)?.[1] ?? "");
  expect((await fetch(order, { method: "POST" })).ok).toBe(true);
  expect(await shopLedger.list(order.hostname)).toEqual([1]);
  demo.signal("SIGINT");
  await demo.ended;
  expect(await remains()).toEqual([]);
}, 700_000);
