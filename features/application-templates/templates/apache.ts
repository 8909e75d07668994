import {
  AGENT_PACKAGE,
  HELPER_FOLDER,
  listenAt,
  type Template,
  type TemplateFor,
  webCheck,
} from "@/features/application-templates/templates/template";
import { apacheLayouts } from "@/protocol/layouts";

const check = `${HELPER_FOLDER}/apache-check`;

interface Layout {
  /** Also the name of its package and folders. */
  unit: string;
  configuration: string;
  envfiles: string;
  user: string;
  /** The directives that load and configure its modules. */
  modules: string;
}

const withResourceAgent = ({ unit, configuration, envfiles, user, modules }: Layout) =>
  ({
    parts: [
      { suffix: "Server", type: "ocf:heartbeat:apache", parameters: { configfile: configuration, envfiles } },
    ],
    started: { [unit]: unit },
    programs: { "/usr/bin/wget": "wget", [check]: AGENT_PACKAGE },
    sameFiles: ["configfile"],
    data: { mountPoint: "/var/www", isOptional: true },
    // The resource agent would ask for the status page at localhost.
    atOwnAddress: (address) => ({ statusurl: `http://${listenAt(address)}/server-status` }),
    beside: (name) => ({ configfile: `/etc/${unit}/${name}.conf` }),
    example: ({ name, address }) => `ServerRoot /etc/${unit}
PidFile /run/${unit}-${name}.pid
Listen ${listenAt(address)}
User ${user}
Group ${user}
${modules}
ErrorLog /var/log/${unit}/${name}.log
DocumentRoot /var/www/${name}
<Directory /var/www/${name}>
  Require all granted
</Directory>
`,
  }) satisfies Partial<Template>;

const layouts = {
  debian: withResourceAgent({
    ...apacheLayouts.debian,
    envfiles: `/etc/apache2/envvars ${check}`,
    user: "www-data",
    modules: "Include mods-enabled/*.load\nInclude mods-enabled/*.conf",
  }),
  el: withResourceAgent({
    ...apacheLayouts.el,
    envfiles: check,
    user: "apache",
    modules: "Include conf.modules.d/*.conf\nTypesConfig /etc/mime.types",
  }),
  // The resource agent would start it without the modules and flags of /etc/sysconfig/apache2.
  suse: {
    parts: [{ suffix: "Server", type: "systemd:apache2" }],
    started: { apache2: "apache2" },
    sameFiles: [apacheLayouts.suse.configuration, "/etc/sysconfig/apache2"],
    data: { mountPoint: "/srv/www", isOptional: true },
  },
} as const;

export const apache: TemplateFor = ({ family }) => ({
  name: { en: "Apache", zh: "Apache" },
  about: {
    en: "The Apache web server, with its address.",
    zh: "Apache Web 服务器，使用独立的地址。",
  },
  words: "web server website http httpd apache2 php 网站",
  listens: "apache",
  canRunEverywhere: true,
  checks: [webCheck],
  ...layouts[family],
});
