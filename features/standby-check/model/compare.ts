import { compareAccounts } from "@/features/standby-check/model/compare-accounts";
import { compareContainers } from "@/features/standby-check/model/compare-containers";
import { compareFiles } from "@/features/standby-check/model/compare-files";
import { comparePackages, compareSystems } from "@/features/standby-check/model/compare-packages";
import { compareSpace } from "@/features/standby-check/model/compare-space";
import {
  copyable,
  type Difference,
  namesOf,
  type Pair,
  refusal,
} from "@/features/standby-check/model/difference";
import { missingImages } from "@/features/standby-check/model/images";
import { certificateExpiry } from "@/protocol/certificate-expiry";
import { phrase } from "@/protocol/phrase";
import { isSameAddress } from "@/protocol/subnet";

/** Everything in which the standby differs from the owner. */
export const compare = (pair: Pair, now: number): Difference[] => [
  ...compareSystems(pair),
  ...compareAccounts(pair).differences,
  ...comparePackages(pair),
  ...compareFiles(pair),
  ...expiringCertificates(pair, now),
  ...compareImages(pair),
  ...compareContainers(pair),
  ...compareUnits(pair),
  ...takenPorts(pair),
  ...compareSpace(pair),
];

const expiringCertificates = ({ owner, standby }: Pair, now: number): Difference[] =>
  [owner, standby].flatMap(({ name: node, certificates }) =>
    certificates.flatMap(({ path, ...validity }): Difference[] => {
      const expiry = certificateExpiry(validity, now);
      if (!expiry) return [];
      const level = expiry.state === "expired" && node === standby.name ? "warning" : "note";
      return [
        {
          area: "certificates",
          level,
          phrase: phrase(`standby.certificate-${expiry.state}`, { path, node, date: expiry.date }),
        },
      ];
    }),
  );

const compareImages = (pair: Pair): Difference[] =>
  missingImages(pair).map(({ name, engine }) =>
    copyable(
      "images",
      phrase("standby.image-missing", { ...namesOf(pair), name }),
      phrase(`standby.copy-${engine}-image`, { name }),
    ),
  );

const compareUnits = ({ owner, standby }: Pair): Difference[] =>
  standby.units.flatMap(({ name: unit, isActive, isEnabled, isMasked }): Difference[] => {
    const params = { unit, node: standby.name };
    if (isActive) return [refusal("units", phrase("standby.unit-runs", params))];
    if (isMasked && !owner.units.find(({ name }) => name === unit)?.isMasked)
      return [refusal("units", phrase("standby.unit-masked", params))];
    return isEnabled
      ? [copyable("units", phrase("standby.unit-enabled", params), phrase("standby.disable-unit", params))]
      : [];
  });

function takenPorts({ needs, standby }: Pair): Difference[] {
  const taken = needs.ports.filter(({ protocol, port, address }) =>
    standby.listeners.some(
      (each) =>
        each.protocol === protocol &&
        each.port === port &&
        (!each.address || !address || isSameAddress(each.address, address)),
    ),
  );
  return [...new Set(taken.map(({ protocol, port }) => `${protocol.toUpperCase()} ${port}`))].map((port) =>
    refusal("ports", phrase("standby.port-taken", { port, node: standby.name })),
  );
}
