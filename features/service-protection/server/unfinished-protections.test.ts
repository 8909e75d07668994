import { expect, it } from "vitest";
import { unfinishedProtections } from "@/features/service-protection/server/unfinished-protections";
import { begun, finished, service } from "@/features/service-protection/testing/definitions";
import type { HostReport } from "@/protocol/host-report";
import { applicationStates } from "@/server/applications/application-state";

it.each([
  ["a finished protection is fine", finished, "cluster", false, []],
  ["a running operation is no trouble", begun, "own", true, []],
  ["an interrupted one is", begun, "cluster", false, ["attention.protection-unfinished"]],
  ["so is a node that would use its own data (L2)", finished, "own", false, ["attention.protection-missing"]],
])("%s", (_, definition, mode, changing, codes) => {
  const hosts = { alpha: { protectedServices: [{ id: service.id, mode }] } as HostReport, beta: null };
  const troubles = unfinishedProtections({ definition, hosts, changing, previous: null });
  expect(troubles.map(({ phrase }) => phrase.code)).toEqual(codes);
});

it("a sound disk does not make an unfinished protection count as protected (L2)", () => {
  const otherMounts = (definition: typeof begun) =>
    applicationStates(definition, [], {}).Shop?.otherMounts ?? [];
  expect(otherMounts(begun)).toContain("Shop-Folders");
  expect(otherMounts(finished)).not.toContain("Shop-Folders");
});
