import { settingsDigest } from "@/features/cluster-time/server/clock-state";
import type { Definition } from "@/protocol/definition";
import type { HostReport } from "@/protocol/host-report";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { Finding } from "@/server/operations/engine/operation-run";

/** Whether a node's clock is synchronized, as its time service reports it. */
export function checkTime(
  { name, report: { time } }: { name: string; report: HostReport },
  definition: Definition,
): Finding {
  if (!time) return warning(phrase("check.time.unknown"));
  const { service, synchronised, chrony } = time;
  if (service === null) return warning(phrase("check.time.none"));
  if (synchronised === false) return warning(phrase("check.time.searching", { service }));
  if (time.settings !== settingsDigest(definition, name)) return warning(phrase("check.time.otherwise"));
  if (!chrony) return good(phrase("check.time.runs", { service }));
  if (chrony.source === null) return good(phrase("check.time.itself"));
  return good(phrase("check.time.follows", { source: chrony.source, stratum: chrony.stratum }));
}

const good = (finding: Phrase): Finding => ({ state: "succeeded", finding });
const warning = (finding: Phrase): Finding => ({
  state: "warning",
  finding,
  why: phrase("check.time.why"),
  remedy: phrase("check.time.remedy"),
});
