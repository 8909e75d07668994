import { expect, it, vi } from "vitest";
import { closeClusterPorts } from "@/features/firewalls/agent/firewall-tasks";
import { readRecord, writeRecord } from "@/features/firewalls/agent/opened-record";
import { ufw } from "@/features/firewalls/agent/ufw";
import { opening } from "@/features/firewalls/testing/recorded";

vi.mock("@/features/firewalls/agent/opened-record");
vi.mock("@/features/firewalls/agent/ufw");

it("a node with many rules leaves its cluster in time, and keeps the record of those that are left", async () => {
  let now = 0;
  vi.spyOn(performance, "now").mockImplementation(() => now);
  vi.mocked(ufw.remove).mockImplementation(async ({ length }) => {
    now += length * 1000;
  });
  const rules = Array.from({ length: 200 }, (_, i) => ({
    manager: "ufw" as const,
    zone: "",
    opening: { ...opening(`tcp ${i + 1} 192.0.2.0/24 192.0.2.40`), plannedAt: null, witnessOf: null },
  }));
  vi.mocked(readRecord).mockResolvedValue(rules);
  await closeClusterPorts(90_000);
  expect(now).toBe(60_000);
  expect(writeRecord).toHaveBeenLastCalledWith(rules.slice(60));
});
