import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { fencePeerScript } from "@/features/storage/replicated-disks/compiler/fence-peer";

/** The names that DRBD's handler sees. It takes its own from `uname -n`, and the other one from DRBD_PEER. */
function namesFor(peerHost: string): string {
  const folder = mkdtempSync(join(tmpdir(), "fence-peer-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const program = (name: string, text: string) => writeFileSync(join(folder, name), text, { mode: 0o755 });
  program(
    "crm_node",
    '#!/bin/bash\n[[ $1 == --name ]] && echo one.example || printf "1 one.example member\\n2 two.example lost\\n"',
  );
  program("handler", '#!/bin/bash\necho "$(uname -n) $DRBD_PEER"');
  program("wrapper", fencePeerScript.replace("/usr/lib/drbd/crm-fence-peer.sh", join(folder, "handler")));
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}`, DRBD_PEER: peerHost };
  return execFileSync(join(folder, "wrapper"), { env, encoding: "utf8" }).trim();
}

it("the handler gets the cluster's node names where they differ from the host names", () => {
  expect(namesFor("two")).toBe("one.example two.example");
  expect(namesFor("unrelated")).toBe("one.example");
});

it("the handler of DRBD 9 gets node states in the older words, except in the CIB that it patches", () => {
  const folder = mkdtempSync(join(tmpdir(), "fence-peer-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const programs = {
    cibadmin: `#!/bin/bash\necho '<node_state in_ccm="0"/>'`,
    handler: '#!/bin/bash\necho "$@" $(cibadmin -Ql) $(cibadmin -Q)',
    wrapper: fencePeerScript.replace("/usr/lib/drbd/crm-fence-peer.9.sh", join(folder, "handler")),
  };
  for (const [name, text] of Object.entries(programs))
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
  expect(execFileSync(join(folder, "wrapper"), ["--drbd9"], { env, encoding: "utf8" })).toBe(
    '--role Promoted <node_state in_ccm="false"/> <node_state in_ccm="0"/>\n',
  );
});
