import { difference } from "@/compiler/cib-model/difference";
import { readCib } from "@/compiler/cib-model/read";
import { writeCib } from "@/compiler/cib-model/write";
import type { CibConfiguration } from "@/protocol/cib-model/cib";

/** A whole CIB around sections of its configuration. */
export const cibOf = (sections: string): string =>
  `<cib validate-with="pacemaker-3.9" epoch="4" num_updates="2" admin_epoch="0">
  <configuration>
${sections}
  </configuration>
</cib>
`;

/** What the model makes of sections of the configuration. */
export const adopted = (sections: string): CibConfiguration => readCib(cibOf(sections)).configuration;

/** The same as `adopted`, and throws unless the model is written back with the same meaning. */
export function adoptedWhole(sections: string): CibConfiguration {
  const lost = difference(cibOf(sections), writeCib(readCib(cibOf(sections))));
  if (lost !== null) throw new Error(lost);
  return adopted(sections);
}
