import { apache } from "@/features/application-templates/templates/apache";
import { type TemplateFor, webCheck } from "@/features/application-templates/templates/template";

const pages = { debian: "/var/www/html", el: "/var/www/html", suse: "/srv/www/htdocs" };

export const webFarm: TemplateFor = (system) => ({
  ...apache(system),
  name: { en: "Apache with shared data", zh: "共用数据的 Apache" },
  about: {
    en: "Apache on every node, over one database and one file server.",
    zh: "每个节点都运行 Apache，共用一个数据库和一个文件服务器。",
  },
  advice: {
    en: "The address is on one working server at a time. To spread requests, create a web farm afterwards.",
    zh: "该地址同一时间只位于一台正常的服务器上。如需分担请求，请随后新建 Web 服务器场。",
  },
  farm: { mountPoint: pages[system.family] },
  // Its pages wait while the file server fails over and lets clients reclaim their locks.
  startSeconds: 180,
  canRunEverywhere: undefined,
  data: undefined,
  example: undefined,
  // Reads no page: a failover of the database or the file server is no reason to move the address.
  checks: [{ ...webCheck, sendForSite: undefined, send: String.raw`OPTIONS * HTTP/1.0\r\n\r\n` }],
});
