import { listenAt, type TemplateFor, webCheck } from "@/features/application-templates/templates/template";

const layouts = {
  debian: { user: "www-data", pages: "/var/www", sites: "/var/www" },
  el: { user: "nginx", pages: "/usr/share/nginx/html", sites: "/var/www" },
  suse: { user: "nginx", pages: "/srv/www", sites: "/srv/www" },
};

export const nginx: TemplateFor = ({ family }) => ({
  name: { en: "nginx", zh: "nginx" },
  about: {
    en: "A web server or reverse proxy, with its address.",
    zh: "Web 服务器或反向代理，使用独立的地址。",
  },
  words: "web server website http proxy iis 网站 反向代理",
  parts: [
    { suffix: "Server", type: "ocf:understudy:nginx", parameters: { configfile: "/etc/nginx/nginx.conf" } },
  ],
  canRunEverywhere: true,
  started: { nginx: "nginx" },
  listens: "nginx",
  sameFiles: ["configfile"],
  data: { mountPoint: layouts[family].pages, isOptional: true },
  // Many servers refuse unknown host names with "return 444".
  checks: [{ ...webCheck, mayClose: true }],
  beside: (name) => ({ configfile: `/etc/nginx/${name}.conf` }),
  example: ({ name, address }) => `user ${layouts[family].user};
pid /run/nginx-${name}.pid;
error_log /var/log/nginx/${name}-error.log;
events {}
http {
  include /etc/nginx/mime.types;
  access_log /var/log/nginx/${name}.log;
  server {
    listen ${listenAt(address)};
    root ${layouts[family].sites}/${name};
  }
}
`,
});
