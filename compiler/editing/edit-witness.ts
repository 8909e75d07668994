import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { isSection, readSections, sectionsNamed, writeSections } from "@/compiler/corosync-conf/sections";
import { checkByFeatures } from "@/compiler/editing/feature-edits";
import { problemsOf, requireNone } from "@/compiler/field-problems";
import type { Definition, Witness } from "@/protocol/definition";
import { witnessedNameSchema } from "@/protocol/names";
import { problemError } from "@/protocol/phrase";
import { isSameAddress } from "@/protocol/subnet";

/**
 * A definition with another witness, or none.
 * @throws ProblemError `definition.invalid` with the edit's own fields | `witness.made-elsewhere`
 */
export function withWitness(definition: Definition, witness: Witness | null): Definition {
  if (hasForeignWitness(definition)) throw madeElsewhere(definition.name);
  requireNone(
    problemsOf((report) => {
      if (!witness) return;
      checkByFeatures(definition, { type: "set-witness", witness }, report);
      if (definition.nodes.length < 2) report("witness", "witness.one-node");
      if (!witnessedNameSchema.safeParse(engineNameOf(definition)).success)
        report("witness", "witness.engine-name");
      if (definition.nodes.some(({ serverId }) => serverId === witness.serverId))
        report("witness.serverId", "witness.is-node");
      if (addressesOf(definition).some((address) => isSameAddress(address, witness.address)))
        report("witness.address", "witness.is-node");
    }),
  );
  return witness ? { ...definition, witness } : withoutWitness(definition);
}

/** In a corosync.conf that was made elsewhere, our device goes, and two nodes decide as two again. */
export function withoutWitness(definition: Definition): Definition {
  if (!definition.witness) return definition;
  return { ...definition, witness: null, foreignCorosyncConf: withoutDevice(definition) };
}

function withoutDevice({ foreignCorosyncConf, nodes }: Definition): string | null {
  if (foreignCorosyncConf === null) return null;
  const conf = readSections(foreignCorosyncConf);
  for (const quorum of sectionsNamed(conf, "quorum")) {
    const [device] = sectionsNamed(quorum, "device");
    // Without the device, Corosync counts the votes itself.
    quorum.entries = quorum.entries.filter(
      (entry) => entry !== device && (isSection(entry) || entry.key !== "expected_votes"),
    );
    if (nodes.length === 2) quorum.entries.push({ key: "two_node", value: "1" });
  }
  return writeSections(conf);
}

const addressesOf = ({ networks }: Definition) =>
  networks.flatMap(({ interfaces }) => interfaces.map(({ address }) => address));

const madeElsewhere = (cluster: string) =>
  problemError({ code: "witness.made-elsewhere", params: { cluster } });
