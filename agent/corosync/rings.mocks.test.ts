import { expect, it, vi } from "vitest";
import { readOwnMembership } from "@/agent/corosync/membership";
import { runCommand } from "@/agent/run-command";
import { readProtection } from "@/agent/tasks/read-protection";
import { recorded } from "@/agent/testing/files";
import { commandFailure, printed } from "@/agent/testing/task-doubles";

vi.mock("@/agent/run-command");
vi.mock("@/agent/tasks/configure-cluster", () => ({ readKeyFingerprint: async () => null }));

/** Answers as Corosync 2.4.6 did on the first of two nodes. The keys of its services and connections are left out. */
function replay(scene: string): void {
  vi.mocked(runCommand).mockImplementation(async (command, args) => {
    if (args.includes("-m")) throw commandFailure(command, 1, "corosync-cmapctl: invalid option -- 'm'");
    const name = command === "corosync-cmapctl" ? `cmap-${scene}` : "quorumtool";
    return printed(recorded(`corosync/2.4/${name}.txt`));
  });
}

it.each([
  ["multicast-rrp-no-nodelist", [3221225995, 3221225996], [true, true]],
  ["ring-faulty", [1, 2], [true, false]],
  ["node-left", [1], [false, false]],
])("reads members and rings of Corosync 2: %s", async (scene, members, [first, second]) => {
  replay(scene);
  expect(await readOwnMembership()).toMatchObject({
    nodeId: members[0],
    members,
    quorate: true,
    tokenMs: 1000,
    links: [
      { link: 0, localAddress: "192.0.2.11", peers: [{ connected: first }] },
      { link: 1, localAddress: "198.51.100.11", peers: [{ connected: second }] },
    ],
  });
});

it.each([
  ["multicast-rrp-no-nodelist", { cipher: "aes256", hash: "sha1" }],
  ["ring-faulty", { cipher: "none", hash: "none" }],
])("Corosync 2 encrypts unless its file turns that off: %s", async (scene, protection) => {
  replay(scene);
  expect(await readProtection({}, null as never)).toMatchObject({ protection });
});
