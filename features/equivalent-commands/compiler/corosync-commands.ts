import { compile } from "@/compiler/compile";
import { type HeartbeatLink, heartbeatLinks } from "@/compiler/corosync-conf/links";
import { assignments, type Command, command } from "@/features/equivalent-commands/compiler/command";
import { changedValues, type Values } from "@/features/equivalent-commands/compiler/elements";
import type { Definition } from "@/protocol/definition";
import { sh } from "@/protocol/shell-line";

/** Nodes, links and token timing. `before` null: a new cluster. Only pcs changes corosync.conf on all nodes. */
export function corosyncCommands(before: Definition | null, after: Definition): Command {
  const nodeWords = ({ name }: { name: string }) => [
    name,
    ...heartbeatLinks(after)
      .sort((a, b) => a.number - b.number)
      .map(({ network }) => `addr=${network.interfaces.find(({ node }) => node === name)?.address}`),
  ];
  const timing = assignments(changedValues(before ? tokenTiming(before) : {}, tokenTiming(after)));
  const totem = timing.length > 0 ? ["totem", ...timing] : [];
  if (!before)
    return command(
      sh`pcs cluster setup ${after.name} ${after.nodes.flatMap(nodeWords)} ${totem} --start --enable --wait`,
      [],
    );
  return command(
    [
      ...after.nodes
        .filter(({ name }) => !before.nodes.some((node) => node.name === name))
        .map((node) => sh`pcs cluster node add ${nodeWords(node)} --start --enable --wait`),
      ...linksOnlyIn(after, before).map(
        ({ number, network }) =>
          sh`pcs cluster link add ${network.interfaces.map(({ node, address }) => `${node}=${address}`)} options linknumber=${String(number)}`,
      ),
      ...linksOnlyIn(before, after).map(({ number }) => sh`pcs cluster link delete ${String(number)}`),
      ...(totem.length > 0 ? [sh`pcs cluster config update ${totem}`] : []),
    ],
    [],
  );
}

const linksOnlyIn = (one: Definition, other: Definition): HeartbeatLink[] =>
  heartbeatLinks(one).filter(({ number }) => !heartbeatLinks(other).some((link) => link.number === number));

const tokenTiming = (definition: Definition): Values =>
  Object.fromEntries(
    [
      ...compile(definition, "masked").corosyncConf.matchAll(
        /^[ \t]*(token|token_coefficient|consensus):\s*(\d+)/gm,
      ),
    ].map(([, name, value]) => [name, value]),
  );
