import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Clusters made with other tools, adopted and changed (`npm run test:found`): minutes for each tool. */
export default defineConfig({
  resolve: { alias: { "@": fileURLToPath(new URL(".", import.meta.url)) } },
  test: {
    include: ["{lab,features}/**/*.found.test.ts"],
    environment: "node",
    fileParallelism: false,
    testTimeout: 900_000,
    hookTimeout: 900_000, // the first run makes the hosts' Debian root
  },
});
