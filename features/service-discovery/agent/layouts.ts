/** Where the families keep things. A server has only some of these paths. */

export const configurations = {
  nginx: ["/etc/nginx/nginx.conf"],
  apache: ["/etc/apache2/apache2.conf", "/etc/apache2/httpd.conf", "/etc/httpd/conf/httpd.conf"],
  mysql: ["/etc/my.cnf", "/etc/mysql/my.cnf"],
  samba: ["/etc/samba/smb.conf"],
} as const;

export const phpSettings = (version: string): string[] => [
  `/etc/php/${version || "*"}`,
  "/etc/php[0-9]",
  "/etc/php.ini",
  "/etc/php.d",
];

export const optionFiles = (name: string): string[] => [`/etc/default/${name}`, `/etc/sysconfig/${name}`];

export const postgresqlModules = (prefix: string): string =>
  prefix === "/usr" ? "/usr/lib64/pgsql/*.so" : `${prefix}/lib*/*.so`;

/** Programs that an engine's package only recommends. */
export const engineHelpers = {
  podman: [
    ...["podman/netavark", "podman/aardvark-dns", "podman/catatonit", "cni/bridge", "cni/dnsname"].map(
      (file) => `/usr/lib*/${file}`,
    ),
    "/usr/sbin/xtables-nft-multi",
  ],
  docker: ["/usr/lib*/docker/cli-plugins/docker-compose", "/sbin/apparmor_parser"],
} as const;

export const cron = {
  programs: ["/usr/sbin/cron", "/usr/sbin/crond"],
  systemTables: ["/etc/crontab", "/etc/cron.d/*"],
  userTables: ["/var/spool/cron/crontabs/*", "/var/spool/cron/tabs/*", "/var/spool/cron/*"],
  scripts: ["/etc/cron.*ly/*"],
} as const;

export const moduleFolders = {
  python: ["/usr/lib*/python3*/*-packages", "/usr/local/lib*/python3*/*-packages"],
  perl: [
    "/usr/share/perl5",
    "/usr/*/perl5/vendor_perl",
    "/usr/lib/perl5/vendor_perl/5*",
    "/usr/local/share/perl*/5*",
  ],
  node: ["/usr/share/nodejs", "/usr/lib/node_modules", "/usr/local/lib/node_modules"],
  php: ["/usr/share/php", "/usr/share/pear"],
} as const;
