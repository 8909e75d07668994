"use client";
import { useTranslations } from "use-intl";
import { useFreeAddress } from "@/components/forms/use-free-address";
import type { ClusterState } from "@/protocol/console-state";
import { ipAddressSchema } from "@/protocol/names";
import { isHostAddress } from "@/protocol/subnet";

/** What is wrong with a new address for clients, asked of the nodes while the user types. */
export function useAddressError(cluster: ClusterState | null, address: string): string | undefined {
  const t = useTranslations("dialogs.newAddress");
  const isAddress = ipAddressSchema.safeParse(address).success;
  // In a cloud, the address is outside the nodes' subnets, and only the set-up can check it.
  const networks = cluster?.cloud ? null : Object.values(cluster?.networks ?? {});
  const network = isAddress
    ? networks?.find(({ subnet }) => isHostAddress(address, subnet))?.name
    : undefined;
  const { data } = useFreeAddress(cluster, { network: network ?? "", address }, !network);
  if (address === "") return undefined;
  if (!isAddress) return t("invalid");
  if (networks && !network)
    return t("elsewhere", { subnets: networks.map(({ subnet }) => subnet).join(", ") });
  return data?.taken ? t("taken") : undefined;
}
