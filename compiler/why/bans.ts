import { isSameNodeName } from "@/compiler/editing/node-names";
import { INFINITY, scoreNumber } from "@/compiler/score";
import { holds } from "@/compiler/why/rule-words";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

const isBan = ({ score, role }: Pick<Location, "score" | "role">): boolean =>
  scoreNumber(score) <= -INFINITY && role !== "Unpromoted" && role !== "Slave";

/** Whether the constraint keeps its resource from serving on the node, as far as the configuration says. */
export const bans = (location: Location, node: string, { configuration }: Definition): boolean =>
  (isSameNodeName(location.node, node) && isBan(location)) ||
  location.rules.some((rule) => !isNative(rule) && isBan(rule) && holds(rule, node, configuration));
