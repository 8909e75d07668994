import { type TemplateId, templateIds, templateOf } from "@/features/application-templates/templates/all";
import type { Template } from "@/features/application-templates/templates/template";

/** `balancedFarm` is no template: its own wizard asks the rest. */
export type EntryId = TemplateId | "balancedFarm";

export const categories = ["web", "databases", "files", "network", "machines", "other"] as const;
export type Category = (typeof categories)[number];

const categoryOf: Record<EntryId, Category> = {
  nginx: "web",
  apache: "web",
  tomcat: "web",
  apacheAndTomcat: "web",
  webFarm: "web",
  balancedFarm: "web",
  postgresql: "databases",
  mariadb: "databases",
  mysql: "databases",
  redis: "databases",
  valkey: "databases",
  nfs: "files",
  samba: "files",
  mail: "network",
  dns: "network",
  dhcp: "network",
  address: "network",
  podman: "machines",
  docker: "machines",
  virtualMachine: "machines",
  liveMachine: "machines",
  service: "other",
  script: "other",
  program: "other",
  understudy: "other",
};

type Entry = Pick<Template, "name" | "about" | "words">;

const balancedFarm: Entry = {
  name: { en: "Web farm", zh: "Web 服务器场" },
  about: {
    en: "Spreads the requests for one address over several nodes.",
    zh: "将发往同一地址的请求分担到多个节点。",
  },
  words: "load balancing balancer nlb haproxy 负载均衡",
};

export const entryOf = (id: EntryId): Entry => (id === "balancedFarm" ? balancedFarm : templateOf(id));

/** The entries that match every word of a text, in any language, by category. Empty categories are left out. */
export function findEntries(text: string): { category: Category; entries: EntryId[] }[] {
  const wanted = text.toLowerCase().split(/\s+/).filter(Boolean);
  const found = [...templateIds, "balancedFarm" as const].filter((id) => {
    const { name, about, words } = entryOf(id);
    const all = [...Object.values(name), ...Object.values(about), words].join(" ").toLowerCase();
    return wanted.every((word) => all.includes(word));
  });
  return categories
    .map((category) => ({ category, entries: found.filter((id) => categoryOf[id] === category) }))
    .filter(({ entries }) => entries.length > 0);
}
