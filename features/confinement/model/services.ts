import type { DataType } from "@/features/confinement/protocol";
import { plainTypeOf } from "@/protocol/unit-resource";

/** A service as SELinux's policy of the RHEL family knows it. */
export interface Service {
  domain: string;
  /** Its resource agents, units, programs and profiles. */
  names: RegExp;
  dataType?: DataType;
  /** Where it may only read `dataType`. */
  writableType?: string;
  portType?: string;
  /** The booleans that let it use any port. */
  connectsWith?: string;
  listensWith?: string;
}

export const services: readonly Service[] = [
  {
    domain: "httpd_t",
    names: /^(nginx|apache2?|httpd|php[\d.]*-fpm[\d.]*)$/,
    dataType: "httpd_sys_content_t",
    writableType: "httpd_sys_rw_content_t",
    portType: "http_port_t",
    connectsWith: "httpd_can_network_connect",
  },
  {
    domain: "haproxy_t",
    names: /^haproxy$/,
    connectsWith: "haproxy_connect_any",
    listensWith: "haproxy_connect_any",
  },
  {
    domain: "mysqld_t",
    names: /^(mysql|mariadb)d?$/,
    dataType: "mysqld_db_t",
    portType: "mysqld_port_t",
    connectsWith: "mysql_connect_any",
  },
  {
    domain: "postgresql_t",
    names: /^(pgsql(ms)?|postgres(ql)?)$/,
    dataType: "postgresql_db_t",
    portType: "postgresql_port_t",
  },
  {
    domain: "redis_t",
    names: /^(redis|valkey)(-server)?$/,
    dataType: "redis_var_lib_t",
    portType: "redis_port_t",
  },
  { domain: "smbd_t", names: /^smbd?$/, dataType: "samba_share_t", portType: "smbd_port_t" },
  { domain: "named_t", names: /^(named|bind9)$/, dataType: "named_zone_t", portType: "dns_port_t" },
  { domain: "dhcpd_t", names: /^(dhcpd|isc-dhcp-server)$/, dataType: "dhcpd_state_t" },
  { domain: "tomcat_t", names: /^tomcat\d*$/, dataType: "tomcat_var_lib_t", portType: "http_port_t" },
  { domain: "dovecot_t", names: /^dovecot$/, dataType: "mail_spool_t", portType: "pop_port_t" },
];

export interface Runnable {
  type: string;
  parameters: Record<string, string>;
}

/** The names under which a resource's programs may appear: that of its agent or unit, and those that its parameters choose. */
export function programsOf(resource: Runnable): string[] {
  const { engine, mechanism, binfile, start } = resource.parameters;
  const own = plainTypeOf(resource).replace(/^.*:|@.*|\.service$/g, "");
  return [own, engine, mechanism, binfile, start].flatMap(
    (each) => each?.split(" ")[0]?.split("/").at(-1) || [],
  );
}

export const serviceOf = (programs: readonly string[]): Service | undefined =>
  services.find(({ names }) => programs.some((program) => names.test(program)));
