import { expect, it } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { resourceDefinitionSchema } from "@/protocol/definition";
import { isInOwnNetworks } from "@/server/clusters/own-networks";
import { sampleHost } from "@/server/clusters/sample-reports";
import { sampleAdapter } from "@/server/clusters/testing/sample-adapter";

const foreign = {
  name: "Foreign",
  type: "ocf:heartbeat:IPaddr2",
  parameters: { ip: "10.9.9.9", nic: "public0" },
};
const definition = withMember(triedDefinition(), "Web", resourceDefinitionSchema.parse(foreign));
const host = sampleHost(1);
const { addresses } = sampleAdapter("any", "203.0.113.5", "10.9.9.9", "169.254.169.1", "127.0.0.2");
const report = () => ({
  host: { ...host, interfaces: host.interfaces.map((each) => ({ ...each, addresses })) },
});

it.each([
  ["in a network of the cluster", "192.0.2.80", true],
  ["in another subnet of the nodes", "203.0.113.80", true],
  ["in a foreign subnet", "10.1.1.1", false],
  ["that only its own resource put on an adapter", "10.9.9.9", false],
  ["of a metadata service, whatever the nodes report", "169.254.169.254", false],
  ["of the console's own machine", "127.0.0.1", false],
])("an address %s (%s) is the cluster's own: %s", (_, address, isOwn) => {
  expect(isInOwnNetworks(address, definition, report)).toBe(isOwn);
});
