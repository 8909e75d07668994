import { readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { stage } from "@/lab/stage";
import { buildStep } from "@/lab/stand-ins/root";

const BUILDER = "server/package/build-node.ts";

/** What `npm run package:node` writes to `dist`, in the lab's cache. The first use needs micromamba. */
export async function buildNodePackages(): Promise<string> {
  const sources = [BUILDER, "server/package/runtime.ts", "server/package/files/node-prerm"];
  const recipe = await Promise.all(sources.map((file) => readFile(file, "utf8")));
  return stage("node", recipe, console.log, async (folder) => {
    await buildStep([process.execPath, "--import", "tsx", BUILDER, folder]);
  });
}

/** Has a console hand out Node too. */
export async function handOutNode(agentFolder: string): Promise<void> {
  await symlink(join(await buildNodePackages(), "agent/node"), join(agentFolder, "node"));
}
