import type { WebServer } from "@/features/application-templates/protocol";
import type { System } from "@/features/application-templates/templates/system";
import { type TemplateFor, webCheck } from "@/features/application-templates/templates/template";
import { tomcat, tomcatName } from "@/features/application-templates/templates/tomcat";
import { apacheLayouts } from "@/protocol/layouts";

const listenFiles = {
  debian: "/etc/apache2/ports.conf",
  el: apacheLayouts.el.configuration,
  suse: "/etc/apache2/listen.conf",
};

/** The files that say where the two servers listen. */
export const bindingFiles = (system: System): Record<WebServer, string> => ({
  apache: listenFiles[system.family],
  tomcat: `/etc/${tomcatName(system)}/server.xml`,
});

const lowPortAdvice = {
  en: "Tomcat needs permission to use port 80. On every node, add AmbientCapabilities=CAP_NET_BIND_SERVICE to its systemd unit.",
  zh: "Tomcat 需要获得使用 80 端口的权限。请在每个节点上为它的 systemd 单元添加 AmbientCapabilities=CAP_NET_BIND_SERVICE。",
};

export const apacheAndTomcat: TemplateFor = (system) => ({
  ...tomcat(system),
  name: { en: "Apache and Tomcat", zh: "Apache 和 Tomcat" },
  about: {
    en: "Both on port 80, each at its own address. They can share a node or move apart.",
    zh: "两者都使用 80 端口，各有独立的地址，可在同一节点上运行，也可分开。",
  },
  advice: system.family === "debian" ? undefined : lowPortAdvice,
  pair: { first: "tomcat", second: "apache" },
  checks: [webCheck],
});
