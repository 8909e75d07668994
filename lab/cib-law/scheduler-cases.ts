import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { cacheFolder } from "@/lab/debian-root";
import { privateApt } from "@/lab/private-apt";
import { command } from "@/lab/run-command";
import { type Say, stage } from "@/lab/stage";
import { defaultSuite } from "@/lab/suite";

/**
 * A folder with the CIBs that Pacemaker tests its own scheduler with, of the release the lab's hosts run. They come
 * with Debian's source package, fetched once from the machine's own package sources into the lab's cache.
 */
export async function schedulerCases(say: Say): Promise<string> {
  const suite = await defaultSuite();
  await mkdir(cacheFolder(), { recursive: true });
  return stage(`scheduler-cases-${suite}`, [1], say, async (folder, scratch) => {
    const apt = await privateApt(scratch, suite, "sources");
    await apt.run(["source", "--download-only", "pacemaker"]);
    const archive = (await readdir(apt.download)).find((name) => name.includes(".orig.tar."));
    if (!archive) throw new Error("apt-get brought no archive of Pacemaker's sources");
    const cases = ["--strip-components=4", "--wildcards", "*/cts/scheduler/xml/*.xml"];
    await command([
      "tar",
      "--extract",
      `--file=${join(apt.download, archive)}`,
      `--directory=${folder}`,
      ...cases,
    ]);
  });
}
