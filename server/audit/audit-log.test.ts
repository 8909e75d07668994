import { expect, it } from "vitest";
import { AuditLog, type AuditRecord } from "@/server/audit/audit-log";
import { createLog } from "@/server/log";
import { testFolder } from "@/server/start/testing/test-folders";

const entry = (outcome: AuditRecord["outcome"]): AuditRecord => ({
  user: "pat",
  address: "",
  action: "console.read",
  clusterId: null,
  operationId: null,
  subject: "",
  values: "{}",
  reason: "",
  outcome,
  problem: null,
});

it("while the database is down, refusals leave half of the waiting places to other entries", async () => {
  const dataDir = await testFolder();
  const onlyLogged: string[] = [];
  const log = createLog("error", {
    write: (line: string) => void onlyLogged.push(JSON.parse(line).audit.outcome),
  });
  const audit = await AuditLog.open({ state: "down", onState() {} } as never, dataDir, log);
  for (let count = 0; count < 1000; count++) await audit.record(entry("refused"));
  await audit.record(entry("succeeded"));
  expect(onlyLogged).toEqual(Array(500).fill("refused"));
});
