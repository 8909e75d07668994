import { z } from "zod";
import { endpointSchema, providerIdSchema } from "@/features/cloud/protocol";
import { providers } from "@/features/cloud/providers/all-providers";
import type { Provider, SettingName, Settings } from "@/features/cloud/providers/provider";
import { prefixOf, subnetOf } from "@/protocol/subnet";

export const questionsOf = ({ questions }: Provider, { method }: Settings): SettingName[] =>
  (Object.keys(questions) as SettingName[]).filter((name) => name !== "route_table" || method === "route");

/** An IPv4 network from /16 to /32, written with its first address. */
const isRange = (range: string): boolean =>
  z.cidrv4().safeParse(range).success &&
  prefixOf(range) >= 16 &&
  subnetOf(range.split("/")[0] ?? "", prefixOf(range)) === range;

/** Names of the settings that are missing or malformed. `settings` includes the secret. */
export function wrongSettings(settings: Settings): string[] {
  const id = providerIdSchema.safeParse(settings.provider).data;
  if (!id) return ["provider"];
  const provider = providers[id];
  const needsKey = !provider.hasRole || provider.key.some((name) => settings[name]);
  const isRight = {
    method: provider.methods.some((each) => each === settings.method),
    address_range: isRange(settings.address_range ?? ""),
    drain_minutes: /^\d{0,5}$/.test(settings.drain_minutes ?? ""),
    power_timeout: /^[1-9]\d{0,3}$/.test(settings.power_timeout ?? "1"),
  };
  return [
    ...[...questionsOf(provider, settings), ...(needsKey ? provider.key : [])].filter(
      (name) => !settings[name]?.trim(),
    ),
    ...Object.keys(provider.endpoints).filter((name) => !endpointSchema.safeParse(settings[name]).success),
    ...Object.entries(isRight).flatMap(([name, right]) => (right ? [] : [name])),
  ];
}
