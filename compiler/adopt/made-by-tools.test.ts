import { describe, expect, it } from "vitest";
import { adopt } from "@/compiler/adopt/adopt";
import { foundServers, withCharlie } from "@/compiler/adopt/testing/found-pair";
import { afterCompiling } from "@/compiler/compile";
import { requireAsDecided } from "@/compiler/corosync-conf/require-as-decided";
import { withTiming } from "@/compiler/corosync-conf/timing-values";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { withoutWitness, withWitness } from "@/compiler/editing/edit-witness";
import { confOf, exampleWitness } from "@/compiler/testing/definitions";
import { foundFile } from "@/lab/found/found-file";
import type { Definition } from "@/protocol/definition";
import { profileTiming } from "@/protocol/timing-profile";

const cib = `<cib><configuration><crm_config/>
  <nodes><node id="1" uname="alpha"/><node id="2" uname="bravo"/></nodes>
  <resources/><constraints/></configuration></cib>`;
const servers = foundServers("192.0.2", "198.51.100");

/** Changes one after the other, and what each leaves in the quorum section. */
const changes: [string, (before: Definition) => Definition, RegExp][] = [
  ["another timing", (before) => withTiming(before, profileTiming("cloud", 2)), /two_node: 1/],
  ["a witness", (before) => withWitness(before, exampleWitness), /algorithm: ffsplit/],
  ["no witness", withoutWitness, /two_node: 1/],
  ["one more node", withCharlie, /^(?!.*two_node: 1)/s],
  ["one node less", (before) => withoutNode(before, "alpha"), /two_node: 1/],
];

describe.each(["made-by-pcs.conf", "made-by-crm.conf"])("a cluster with %s", (file) => {
  const corosyncConf = foundFile(file);

  it("is adopted unchanged, and Corosync reads each later change as it was decided", () => {
    const { definition } = adopt({ corosyncConf, cib, servers });
    expect(definition.nodes.map(({ name }) => name)).toEqual(["alpha", "bravo"]);
    expect(confOf(definition)).toBe(corosyncConf);
    let now = definition;
    for (const [what, change, quorum] of changes) {
      const next = afterCompiling(change(now));
      requireAsDecided(next, now);
      const section = /quorum \{.*?\n\}/s.exec(confOf(next))?.[0] ?? "";
      expect(section, what).toMatch(quorum);
      now = next;
    }
    expect(confOf(now)).not.toContain("expected_votes");
  });
});
