import { protocolFeatures } from "@/features/protocol";
import { partsOf } from "@/protocol/feature-list";
import { HEAD_START_SECONDS } from "@/protocol/head-start";
import type { Hosting, Typed } from "@/protocol/hosting";
import { addressKindOf } from "@/protocol/resource-claims";

const lan: Hosting = {
  range: null,
  asAddress: (resource) => resource,
  addressSeconds: 60,
  fenceSeconds: 120,
  headStartSeconds: HEAD_START_SECONDS,
};

const hostings = partsOf(protocolFeatures, "hosting");

/** The hosting of a cluster with these fence devices: a LAN, unless a feature recognises one of them. */
export const hostingOf = (devices: readonly Typed[]): Hosting => ({
  ...lan,
  ...hostings.map((recognise) => recognise(devices)).find((found) => found !== null),
});

/** What a new resource becomes in a cluster with these fence devices. */
export function hostedResource<Resource extends Typed>(
  devices: readonly Typed[],
  resource: Resource,
): Resource {
  const kind = addressKindOf(resource);
  return kind === "lan" || kind === "hosted" ? hostingOf(devices).asAddress(resource) : resource;
}
