import { type Template, webCheck } from "@/features/application-templates/templates/template";

export const tomcat: Template = {
  name: { en: "Tomcat", zh: "Tomcat" },
  about: {
    en: "Java web applications, with their address.",
    zh: "Java Web 应用程序，使用独立的地址。",
  },
  words: "java servlet web server tomcat10 应用服务器",
  parts: [{ suffix: "Server", type: "systemd:tomcat10" }],
  startSeconds: 100,
  started: { tomcat10: "tomcat10" },
  sameFiles: ["/etc/tomcat10/server.xml"],
  data: { mountPoint: "/var/lib/tomcat10/webapps" },
  checks: [{ ...webCheck, port: 8080 }],
};
