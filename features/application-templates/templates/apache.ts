import {
  AGENT_PACKAGE,
  HELPER_FOLDER,
  listenAt,
  type Template,
  webCheck,
} from "@/features/application-templates/templates/template";

const check = `${HELPER_FOLDER}/apache-check`;

export const apache: Template = {
  name: { en: "Apache", zh: "Apache" },
  about: {
    en: "The Apache web server, with its address.",
    zh: "Apache Web 服务器，使用独立的地址。",
  },
  words: "web server website http httpd apache2 php 网站",
  parts: [
    {
      suffix: "Server",
      type: "ocf:heartbeat:apache",
      parameters: {
        configfile: "/etc/apache2/apache2.conf",
        envfiles: `/etc/apache2/envvars ${check}`,
      },
    },
  ],
  canRunEverywhere: true,
  started: { apache2: "apache2" },
  programs: { "/usr/bin/wget": "wget", [check]: AGENT_PACKAGE },
  sameFiles: ["configfile"],
  data: { mountPoint: "/var/www", isOptional: true },
  checks: [webCheck],
  // The resource agent would ask for the status page at localhost.
  atOwnAddress: (address) => ({ statusurl: `http://${listenAt(address)}/server-status` }),
  beside: (name) => ({ configfile: `/etc/apache2/${name}.conf` }),
  example: ({ name, address }) => `ServerRoot /etc/apache2
PidFile /run/apache2-${name}.pid
Listen ${listenAt(address)}
User www-data
Group www-data
Include mods-enabled/*.load
Include mods-enabled/*.conf
ErrorLog /var/log/apache2/${name}.log
DocumentRoot /var/www/${name}
<Directory /var/www/${name}>
  Require all granted
</Directory>
`,
};
