import { expect, it } from "vitest";
import {
  databaseHazard,
  databaseNotProtected,
} from "@/features/database-replication/server/database-troubles";
import { sampleDefinition } from "@/server/clusters/sample-reports";

function afterFailedRejoin(error: string, networks = {}, state = "alone") {
  const copies = [
    { node: "alpha", canTakeOver: false, lagSeconds: null, report: { role: "primary", hazards: [] } },
    {
      node: "bravo",
      canTakeOver: false,
      lagSeconds: null,
      report: { role: "rejoining", hazards: [], error },
    },
  ];
  const database = {
    name: "Shop-Database",
    engine: "postgresql",
    state,
    primary: "alpha",
    groups: [],
    copies,
  };
  const situation = { cluster: { databases: [database], nodes: {}, networks }, definition: sampleDefinition };
  return [databaseNotProtected, databaseHazard].flatMap((find) => find(situation as never));
}

const NO_ROUTE = 'psql: error: connection to server at "10.78.1.11", port 5432 failed: No route to host';
const oneDown = { private: { name: "private", state: "down" } };
const disconnected = { isDisconnected: true, remedies: [] };
const remedies = [{ do: "copy-database" }];

it.each([
  ["cannot reach its primary is offered no new copy", NO_ROUTE, {}, disconnected],
  ["fails for another reason is offered one", "The rewind failed", {}, { isDisconnected: false, remedies }],
  ["fails while a network is down is offered none", "ERROR 2002 (HY000)", oneDown, disconnected],
])("a standby that %s", (_, error, networks, row) => {
  expect(afterFailedRejoin(error, networks)).toMatchObject([row]);
});

it("a failed rejoin is also reported while another standby protects the database", () => {
  const causes = [{ fallback: "bravo could not rejoin: The rewind failed" }];
  expect(afterFailedRejoin("The rewind failed", {}, "protected")).toMatchObject([
    { kind: "database-hazard", causes, remedies },
  ]);
});

it("a broken network also explains that standby's failure", () => {
  expect(afterFailedRejoin("No route to host", {}, "protected")).toMatchObject([
    { lacks: ["bravo"], ...disconnected },
  ]);
});
