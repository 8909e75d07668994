import { type Template, webCheck } from "@/features/application-templates/templates/template";
import { tomcat } from "@/features/application-templates/templates/tomcat";

export const apacheAndTomcat: Template = {
  ...tomcat,
  name: { en: "Apache and Tomcat", zh: "Apache 和 Tomcat" },
  about: {
    en: "Both on port 80, each at its own address. They can share a node or move apart.",
    zh: "两者都使用 80 端口，各有独立的地址，可在同一节点上运行，也可分开。",
  },
  pair: { first: "tomcat", second: "apache" },
  checks: [webCheck],
};
