import { readFile, realpath } from "node:fs/promises";
import { appended, changesOf, type Edit, type TextFile } from "@/features/cures/agent/edits";
import { nothingToDo, type Plan } from "@/features/cures/agent/plan";
import { keepsOldFiles, replaceFiles } from "@/features/cures/agent/replace-files";
import type { CureOf } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";

type Hosts = CureOf<"add-hosts">["hosts"];

/** A name takes its qualified forms along, so that the server's full name stays. Other names keep their address. */
export function hostsEdits(file: TextFile, hosts: Hosts): Edit[] {
  const wanted = hosts
    .filter(({ name }) => !/^localhost(\.|$)/i.test(name))
    .map(({ name, address }) => ({
      name: name.toLowerCase(),
      address,
      moved: new Set<string>(),
      isListed: false,
    }));
  const edits: Edit[] = [];
  for (const { 0: before, index: at } of file.text.matchAll(/^[^#\r\n]*[^#\s]/gm)) {
    const [address = "", ...names] = before.trim().split(/\s+/);
    let staying = names;
    for (const host of wanted.filter(({ name }) => names.some((each) => each.toLowerCase() === name))) {
      if (address === host.address) host.isListed = true;
      else if (address.includes(":") === host.address.includes(":") || /^(127\.|::1$)/.test(address)) {
        for (const name of names)
          if (`${name.toLowerCase()}.`.startsWith(`${host.name}.`)) host.moved.add(name);
        staying = staying.filter((name) => !host.moved.has(name));
      }
    }
    if (staying !== names)
      edits.push({
        file,
        at,
        before,
        after: staying.length > 0 ? [address, ...staying].join(" ") : `# ${before}`,
      });
  }
  const added = wanted
    .filter(({ isListed, moved }) => !isListed || moved.size > 1)
    .map(({ name, address, moved }) => [address, ...(moved.size > 0 ? moved : [name])].join(" "));
  return added.length > 0 ? [...edits, appended(file, added.join("\n"))] : edits;
}

export async function planHosts({ hosts }: CureOf<"add-hosts">): Promise<Plan> {
  const path = await realpath("/etc/hosts");
  const text = await readFile(path, "latin1");
  if (text.includes("manage_etc_hosts")) throw problemError({ code: "cures.hosts-generated" });
  const edits = hostsEdits({ path, text }, hosts);
  if (edits.length === 0) return nothingToDo;
  return {
    effects: [keepsOldFiles],
    harms: edits.some(({ before }) => before) ? [phrase("cures.name-moves")] : [],
    changes: changesOf(edits),
    apply: () => replaceFiles(edits),
  };
}
