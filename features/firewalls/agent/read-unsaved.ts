import { readdir } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { stampOf } from "@/agent/host/kept";
import { logReadFailure } from "@/agent/log-read-failure";
import { ifMissing } from "@/common/if-missing";
import { MINUTE_MS } from "@/common/time-units";
import { askFirewalld } from "@/features/firewalls/agent/firewalld";
import { parseSections, type Section, servicesOf, zoneFilter } from "@/features/firewalls/agent/parse-zones";
import type { HostFirewall } from "@/features/firewalls/protocol";
import { type Filter, isTooLarge } from "@/features/firewalls/protocol-rules";

export const ZONES_FOLDER = "/etc/firewalld/zones";

type Unsaved = HostFirewall["unsaved"];

let last: { state: unknown; unsaved: Unsaved } | null = null;
let reported: Unsaved;
let notBefore = 0;

/** The last comparison of firewalld's two configurations. A change starts the next one, but no report waits for it. */
export async function readUnsaved(filters: readonly Filter[]): Promise<Unsaved> {
  const files = await readdir(ZONES_FOLDER).catch(ifMissing<string[]>([]));
  const state = [filters, await Promise.all(files.map((name) => stampOf(`${ZONES_FOLDER}/${name}`)))];
  // A comparison during a change may have seen only its first half.
  if (isDeepStrictEqual(state, last?.state)) reported = last?.unsaved;
  else if (performance.now() >= notBefore) {
    notBefore = Number.POSITIVE_INFINITY;
    compare().then(
      (unsaved) => {
        last = { state, unsaved };
        notBefore = 0;
      },
      (error) => {
        logReadFailure("firewalld's saved rules")(error);
        notBefore = performance.now() + MINUTE_MS;
      },
    );
  }
  return reported;
}

async function compare(): Promise<Unsaved> {
  const now = parseSections(await askFirewalld("--list-all-zones"));
  const permanent = parseSections(await askFirewalld("--permanent", "--list-all-zones"));
  const defaultZone = (await askFirewalld("--get-default-zone")).trim();
  const isUsed = ({ name, values }: Section) =>
    name === defaultZone || [...values("interfaces"), ...values("sources")].length > 0;
  const all = [...now, ...permanent];
  const used = new Set(all.filter(isUsed).map(({ name }) => name));
  const services = new Map<string, string[]>();
  for (const service of all.filter(({ name }) => used.has(name)).flatMap(servicesOf))
    await readService(service, services);
  const running = zoneFilter(now, now, defaultZone, services);
  const saved = zoneFilter(permanent, now, defaultZone, services);
  return isDeepStrictEqual(running, saved) || isTooLarge([running, saved]) ? undefined : { running, saved };
}

/** Adds a service's ports to `services`, with those of the services that it includes. */
async function readService(name: string, services: Map<string, string[]>): Promise<string[]> {
  const known = services.get(name);
  if (known) return known;
  const [service] = parseSections(await askFirewalld("--permanent", `--info-service=${name}`));
  const ports = service?.values("ports") ?? [];
  services.set(name, ports);
  for (const included of service?.values("includes") ?? [])
    ports.push(...(await readService(included, services)));
  return ports;
}
