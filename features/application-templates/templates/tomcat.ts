import type { System } from "@/features/application-templates/templates/system";
import { type TemplateFor, webCheck } from "@/features/application-templates/templates/template";

/** The name of its package, unit and folders. */
export function tomcatName({ family, release }: System): string {
  if (family !== "debian") return "tomcat";
  return release === "ubuntu 22.04" ? "tomcat9" : "tomcat10";
}

const dataFolders = { debian: "/var/lib", el: "/var/lib", suse: "/srv" };

export const tomcat: TemplateFor = (system) => {
  const name = tomcatName(system);
  return {
    name: { en: "Tomcat", zh: "Tomcat" },
    about: {
      en: "Java web applications, with their address.",
      zh: "Java Web 应用程序，使用独立的地址。",
    },
    words: "java servlet web server tomcat10 应用服务器",
    parts: [{ suffix: "Server", type: `systemd:${name}` }],
    startSeconds: 100,
    started: { [name]: name },
    listens: "tomcat",
    sameFiles: [`/etc/${name}/server.xml`],
    data: { mountPoint: `${dataFolders[system.family]}/${name}/webapps` },
    checks: [{ ...webCheck, port: 8080 }],
  };
};
