import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Scene } from "@/lab/torture/month/scene";
import { saveHostLogs } from "@/lab/torture/save-host-logs";

/** Prints what the console shows, and saves its state and log with the hosts' journals. */
export async function keepEvidence(scene: Scene, folder: string): Promise<void> {
  const { client, console: server, lab } = scene.place.stand;
  const state = await client.state();
  for (const { nodes, attention } of Object.values(state.clusters)) {
    for (const node of Object.values(nodes)) scene.say(`${node.name}: ${node.state}, agent ${node.agent}`);
    for (const { phrase, causes, remedies } of attention) {
      const sentences = [phrase, ...causes].map(({ fallback }) => fallback).join(" ");
      scene.say(`${sentences} [${remedies.map((each) => each.do)}]`);
    }
  }
  await saveHostLogs(lab.hosts, folder);
  await writeFile(join(folder, "state.json"), JSON.stringify(state, null, 1));
  await copyFile(server.logFile, join(folder, "console.log"));
  scene.say(`The state and the logs are in ${folder}`);
}
