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

it("a standby that cannot reach its primary is disconnected, and is offered no new copy", () => {
  const error = 'psql: error: connection to server at "10.78.1.11", port 5432 failed: No route to host';
  expect(afterFailedRejoin(error)).toMatchObject([{ isDisconnected: true, remedies: [] }]);
});

it("a standby that fails to rejoin for another reason is offered a new copy", () => {
  expect(afterFailedRejoin("The rewind failed")).toMatchObject([
    { isDisconnected: false, remedies: [{ do: "copy-database" }] },
  ]);
});

it("while a network is down, no error is a reason for a new copy", () => {
  const networks = { private: { name: "private", state: "down" } };
  expect(afterFailedRejoin("ERROR 2002 (HY000)", networks)).toMatchObject([
    { isDisconnected: true, remedies: [] },
  ]);
});

it("a failed rejoin is also reported while another standby protects the database", () => {
  expect(afterFailedRejoin("The rewind failed", {}, "protected")).toMatchObject([
    {
      kind: "database-hazard",
      causes: [{ fallback: "bravo could not rejoin: The rewind failed" }],
      remedies: [{ do: "copy-database" }],
    },
  ]);
});

it("a broken network also explains that standby's failure", () => {
  expect(afterFailedRejoin("No route to host", {}, "protected")).toMatchObject([
    { lacks: ["bravo"], isDisconnected: true, remedies: [] },
  ]);
});
