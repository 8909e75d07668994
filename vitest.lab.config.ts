import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** It limits an outage, so no other lab may slow its hosts. */
const alone = "features/patching/patching.lab.test.ts";
/** It needs no running hosts. `npm test` gives it idle time only, so it may take long. */
const scheduler = "lab/cib-law/law.lab.test.ts";

/** Tests on real hosts: they need root and a machine that carries the lab. Each file has its own lab. */
export default defineConfig({
  resolve: { alias: { "@": fileURLToPath(new URL(".", import.meta.url)) } },
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: "hosts",
          include: ["{lab,compiler,agent,features,server}/**/*.lab.test.ts"],
          exclude: [alone, scheduler],
        },
      },
      { extends: true, test: { name: "scheduler", include: [scheduler], testTimeout: 3_600_000 } },
      { extends: true, test: { name: "alone", include: [alone], sequence: { groupOrder: 1 } } },
    ],
    environment: "node",
    maxWorkers: 2,
    testTimeout: 120_000,
    hookTimeout: 900_000, // the first run makes the hosts' Debian root
  },
});
