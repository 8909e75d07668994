import { plainValues } from "@/agent/pacemaker/plain-values";
import { childNamed, type XmlElement } from "@/agent/pacemaker/xml";
import type { AgentParameter } from "@/protocol/agent-metadata";

const descriptions = {
  "understudy-finish-reboot": {
    en: "If two nodes switch each other off, the first to start switches the other on",
    zh: "两个节点互相断电后，先启动的节点自动为另一个节点上电",
  },
  "understudy-wake-controller": {
    en: "Skip the second that Pacemaker may wait after a node is lost",
    zh: "节点丢失后，跳过 Pacemaker 可能出现的 1 秒等待",
  },
};

/** Cluster options that the agent reads and Pacemaker ignores. The form of cluster options shows them with Pacemaker's own. */
export const fencingOptions: AgentParameter[] = Object.entries(descriptions).map(([name, description]) => ({
  name,
  type: "boolean",
  default: "true",
  options: [],
  required: false,
  unique: false,
  advanced: false,
  secret: false,
  deprecated: false,
  shortDescription: description,
  longDescription: description,
}));

export function isOptionOn(cib: XmlElement, name: keyof typeof descriptions): boolean {
  const options = childNamed(childNamed(cib, "configuration"), "crm_config");
  const value = options && plainValues(options, "cluster_property_set").get(name);
  return !/^(false|no|off|n|0)$/i.test(value ?? "");
}
