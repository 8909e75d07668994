import { readSections, sectionsNamed } from "@/compiler/corosync-conf/sections";
import type { Definition } from "@/protocol/definition";

/** Whether the cluster has a witness that other tools set up. */
export const hasForeignWitness = ({ witness, foreignCorosyncConf }: Definition): boolean =>
  !witness &&
  foreignCorosyncConf !== null &&
  sectionsNamed(readSections(foreignCorosyncConf), "quorum").some(
    (quorum) => sectionsNamed(quorum, "device").length > 0,
  );
