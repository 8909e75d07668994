import type { Tool } from "@/features/equivalent-commands/protocol";

/** Lines of a shell script, for each tool. */
export type Command = Record<Tool, string[]>;

/** With one argument: a program of Pacemaker itself, the same for both tools. */
export const command = (pcs: string | string[], crm = pcs): Command => ({
  pcs: [pcs].flat(),
  crm: [crm].flat(),
});

export const joined = (commands: readonly Command[]): Command =>
  command(
    commands.flatMap(({ pcs }) => pcs),
    commands.flatMap(({ crm }) => crm),
  );

export const assignments = (values: Readonly<Record<string, string>>): string[] =>
  Object.entries(values).map(([name, value]) => `${name}=${value}`);

/** Several changes are made in a copy of the CIB, so that the cluster never acts on a part of them. */
export const asOneChange = ({ pcs, crm }: Command): Command =>
  command(
    pcs.length < 2
      ? pcs
      : [
          "cib=$(mktemp)",
          'pcs cluster cib "$cib"',
          ...pcs.map((line) =>
            line.startsWith("pcs ") ? `pcs -f "$cib" ${line.slice(4)}` : `CIB_file="$cib" ${line}`,
          ),
          'pcs cluster cib-push "$cib" --config',
          'rm "$cib"',
        ],
    crm.length < 2
      ? crm
      : [
          "crm --force cib new change",
          ...crm.map((line) =>
            line.startsWith("crm ") ? `crm -c change ${line.slice(4)}` : `CIB_shadow=change ${line}`,
          ),
          "crm cib commit change",
          "crm cib delete change",
        ],
  );
