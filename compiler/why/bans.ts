import { isSameNodeName } from "@/compiler/editing/node-names";
import { INFINITY, scoreNumber } from "@/compiler/score";
import { holds } from "@/compiler/why/rule-words";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

const isBan = ({ score }: Pick<Location, "score">): boolean => scoreNumber(score) <= -INFINITY;

/**
 * Whether the constraint keeps its resource from serving on the node, as far as the configuration says. Its role does not matter:
 * Pacemaker applies a ban of the role Unpromoted to all roles (lib/pacemaker/pcmk_sched_location.c).
 */
export const bans = (location: Location, node: string, { configuration }: Definition): boolean =>
  (isSameNodeName(location.node, node) && isBan(location)) ||
  location.rules.some((rule) => !isNative(rule) && isBan(rule) && holds(rule, node, configuration));
