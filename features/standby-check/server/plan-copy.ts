import { isManaged } from "@/features/firewalls/protocol";
import { compare } from "@/features/standby-check/model/compare";
import { copiedOwnFiles, overwrittenPaths, perNodeFiles } from "@/features/standby-check/model/compare-files";
import {
  compareSystems,
  missingPackages,
  unavailablePackages,
} from "@/features/standby-check/model/compare-packages";
import { namesOf, type Pair } from "@/features/standby-check/model/difference";
import { routesBetween } from "@/features/standby-check/model/routes";
import { type AccountWork, COPY_PORT, type Transfer } from "@/features/standby-check/protocol-tasks";
import {
  INSPECTION,
  inspectPair,
  type PairRequest,
  requireHost,
} from "@/features/standby-check/server/inspect-pair";
import { planAccounts } from "@/features/standby-check/server/plan-accounts";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { StandbyPlan } from "@/protocol/standby-plan";
import { isInDirectory } from "@/protocol/unmounted-data";
import type { StandbyParts } from "@/server/applications/standby-preparation";

const MOST_CHANGES = 200;
const MOST_HINTS = 5;

export interface CopyPlan extends StandbyPlan {
  uncertain: Phrase[];
  hasNewerFiles: boolean;
  opensPort: boolean;
  accounts: AccountWork;
  transfer: Omit<Transfer, "peer">;
  fingerprints: { owner: string; standby: string };
}

export async function planCopy(parts: StandbyParts, request: PairRequest): Promise<CopyPlan> {
  const pair = await inspectPair(parts, request);
  const differences = compare(pair, Date.now());
  const host = requireHost(parts, request.from);
  const routes = routesBetween(host, requireHost(parts, request.to));
  const opensPort = isManaged(host.firewall?.kind);

  const { accounts, reservations } = await planAccounts(parts, request, pair);
  const all = [...differences]
    .sort((one, other) => Number(!one.isNewer) - Number(!other.isNewer))
    .flatMap(({ change }) => change ?? [])
    .concat(reservations);
  const changes = all.slice(0, MOST_CHANGES);
  if (all.length > MOST_CHANGES) changes.push(phrase("standby.more", { count: all.length - MOST_CHANGES }));
  for (const path of copiedOwnFiles(pair).slice(0, MOST_HINTS))
    changes.push(phrase("standby.has-own-address", { ...namesOf(pair), path }));
  if (all.length > 0 && opensPort)
    changes.push(phrase("standby.open-port", { ...namesOf(pair), port: String(COPY_PORT) }));

  // Another system explains all other refusals.
  const otherSystem = compareSystems(pair).map((each) => each.phrase);
  const refusals =
    otherSystem.length > 0
      ? otherSystem
      : [
          ...differences.flatMap((each) => (each.isRefusal ? each.phrase : [])),
          ...(await askSources(parts, request.to.serverId, pair)),
          ...usedByOthers(pair, request),
          ...(pair.owner.hasTar ? [] : [phrase("standby.no-tar", namesOf(pair))]),
          ...(routes.length > 0 ? [] : [phrase("standby.no-route", namesOf(pair))]),
        ];
  return {
    changes,
    refusals,
    opensPort,
    uncertain: differences.flatMap((each) =>
      each.level !== "note" && !each.change && !each.isRefusal ? each.phrase : [],
    ),
    hasNewerFiles: differences.some(({ isNewer }) => isNewer),
    accounts,
    transfer: { needs: pair.needs, except: [...pair.except, ...perNodeFiles(pair)], routes },
    fingerprints: { owner: pair.owner.fingerprint, standby: pair.standby.fingerprint },
  };
}

function usedByOthers(pair: Pair, { inUse = [] }: PairRequest): Phrase[] {
  const overwritten = overwrittenPaths(pair);
  return inUse.flatMap(({ group, path: used }) => {
    const path = overwritten.find((each) => isInDirectory(each, used) || isInDirectory(used, each));
    return path ? phrase("standby.file-in-use", { ...namesOf(pair), group, path }) : [];
  });
}

async function askSources({ hub }: StandbyParts, serverId: string, pair: Pair): Promise<Phrase[]> {
  const names = missingPackages(pair).map(({ name }) => name);
  if (names.length === 0) return [];
  const { versions } = await hub.runTask(serverId, "standby.find-packages", { names }, INSPECTION);
  return unavailablePackages(pair, versions);
}
