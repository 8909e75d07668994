import { describe, expect, it } from "vitest";
import { adopt } from "@/compiler/adopt/adopt";
import { foundPair, withCharlie } from "@/compiler/adopt/testing/found-pair";
import { afterCompiling } from "@/compiler/compile";
import { engineVotes } from "@/compiler/corosync-conf/engine-votes";
import { requireAsDecided } from "@/compiler/corosync-conf/require-as-decided";
import { readSections } from "@/compiler/corosync-conf/sections";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { confOf } from "@/compiler/testing/definitions";
import type { Definition } from "@/protocol/definition";

const found = foundPair("shop");
/** Two nodes with this in the quorum section. */
const adopted = (quorum: string): Definition =>
  adopt({ ...found, corosyncConf: found.corosyncConf.replace("two_node: 1", quorum) }).definition;
const grown = (definition: Definition) => afterCompiling(withCharlie(definition));
const votesOf = (definition: Definition) => engineVotes(readSections(confOf(definition)));
const problem = (code: string, params: object) =>
  expect.objectContaining({ problem: expect.objectContaining({ code, params }) });

describe("a found corosync.conf, before it is distributed,", () => {
  it.each([
    "two_node: 1",
    "two_node: 1\n  expected_votes: 2",
    "auto_tie_breaker: 1",
    "auto_tie_breaker: 1\n  last_man_standing: 1",
    "last_man_standing: 1\n  allow_downscale: 1\n  wait_for_all: 1",
  ])("is right for Corosync with a node more and one less: %j", (quorum) => {
    const before = adopted(quorum);
    const three = grown(before);
    requireAsDecided(three, before);
    expect(votesOf(three)).toEqual({ total: 3, device: 0, expected: null, refusal: null });
    const two = afterCompiling(withoutNode(three, "alpha"));
    requireAsDecided(two, three);
    expect(votesOf(two)).toEqual({ total: 2, device: 0, expected: null, refusal: null });
  });

  it("may keep its author's votes while the same nodes vote, but not with another one", () => {
    const before = adopted("expected_votes: 3");
    const token = (text: string | null) => text?.replace("version: 2", "version: 2\n  token: 5000") ?? null;
    requireAsDecided({ ...before, foreignCorosyncConf: token(before.foreignCorosyncConf) }, before);
    const three = grown(before);
    const stale = three.foreignCorosyncConf?.replace("quorum {", "quorum {\n  expected_votes: 2") ?? null;
    expect(() => requireAsDecided({ ...three, foreignCorosyncConf: stale }, before)).toThrow(
      problem("corosync-conf.not-as-decided", { difference: "expected_votes: 2, 3" }),
    );
  });

  it("is refused with Corosync's reason if Corosync would not start with it", () => {
    const device = "device {\n    model: net\n    votes: 1\n  }\n  last_man_standing: 1";
    expect(() => requireAsDecided(adopted(device))).toThrow(
      problem("corosync-conf.would-not-start", {
        reason: "quorum.device is not compatible with last_man_standing",
      }),
    );
  });

  it("is refused if it has other nodes or addresses", () => {
    const before = adopted("two_node: 1");
    const networks = before.networks.map((network) => ({
      ...network,
      interfaces: network.interfaces.map((each) => ({
        ...each,
        address: each.address.replace(".12", ".99"),
      })),
    }));
    expect(() => requireAsDecided({ ...before, networks })).toThrow(
      problem("corosync-conf.not-as-decided", { difference: "bravo, ring0_addr: 192.0.2.12" }),
    );
  });
});
