import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { temporaryFolder, writeFiles } from "@/agent/testing/files";
import { fencePeerScript } from "@/features/storage/replicated-disks/compiler/fence-peer";

/** Runs the script with stand-ins for programs. The one named `handler` replaces DRBD's handler at this path. */
function runScript(handler: string, programs: Record<string, string>, args: string[], peerHost?: string) {
  const folder = temporaryFolder();
  const wrapper = fencePeerScript.replace(handler, join(folder, "handler"));
  writeFiles(folder, { ...programs, wrapper }, 0o755);
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}`, DRBD_PEER: peerHost };
  return execFileSync(join(folder, "wrapper"), args, { env, encoding: "utf8" });
}

it("the handler gets the cluster's node names where they differ from the host names", () => {
  const programs = {
    crm_node:
      '#!/bin/bash\n[[ $1 == --name ]] && echo one.example || printf "1 one.example member\\n2 two.example lost\\n"',
    // DRBD's handler takes its own name from `uname -n`, and the other one from DRBD_PEER.
    handler: '#!/bin/bash\necho "$(uname -n) $DRBD_PEER"',
  };
  const namesFor = (peer: string) => runScript("/usr/lib/drbd/crm-fence-peer.sh", programs, [], peer).trim();
  expect(namesFor("two")).toBe("one.example two.example");
  expect(namesFor("unrelated")).toBe("one.example");
});

it("the handler of DRBD 9 gets node states in the older words, except in the CIB that it patches", () => {
  const programs = {
    cibadmin: `#!/bin/bash\necho '<node_state in_ccm="0"/>'`,
    handler: '#!/bin/bash\necho "$@" $(cibadmin -Ql) $(cibadmin -Q)',
  };
  expect(runScript("/usr/lib/drbd/crm-fence-peer.9.sh", programs, ["--drbd9"])).toBe(
    '--role Promoted <node_state in_ccm="false"/> <node_state in_ccm="0"/>\n',
  );
});
