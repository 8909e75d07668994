import { address } from "@/features/application-templates/templates/address";
import { apache } from "@/features/application-templates/templates/apache";
import { apacheAndTomcat } from "@/features/application-templates/templates/apache-and-tomcat";
import { dhcp } from "@/features/application-templates/templates/dhcp";
import { dns } from "@/features/application-templates/templates/dns";
import { docker } from "@/features/application-templates/templates/docker";
import { liveMachine } from "@/features/application-templates/templates/live-machine";
import { mail } from "@/features/application-templates/templates/mail";
import { mariadb } from "@/features/application-templates/templates/mariadb";
import { mysql } from "@/features/application-templates/templates/mysql";
import { nfs } from "@/features/application-templates/templates/nfs";
import { nginx } from "@/features/application-templates/templates/nginx";
import { podman } from "@/features/application-templates/templates/podman";
import { postgresql } from "@/features/application-templates/templates/postgresql";
import { program } from "@/features/application-templates/templates/program";
import { redis } from "@/features/application-templates/templates/redis";
import { samba } from "@/features/application-templates/templates/samba";
import { script } from "@/features/application-templates/templates/script";
import { service } from "@/features/application-templates/templates/service";
import { type System, systemOf } from "@/features/application-templates/templates/system";
import type { Template, TemplateFor } from "@/features/application-templates/templates/template";
import { tomcat } from "@/features/application-templates/templates/tomcat";
import { understudy } from "@/features/application-templates/templates/understudy";
import { valkey } from "@/features/application-templates/templates/valkey";
import { virtualMachine } from "@/features/application-templates/templates/virtual-machine";
import { webFarm } from "@/features/application-templates/templates/web-farm";

/** Every template, in the order in which they are offered. */
const all = {
  nginx,
  apache,
  tomcat,
  apacheAndTomcat,
  postgresql,
  mariadb,
  mysql,
  redis,
  valkey,
  webFarm,
  nfs,
  samba,
  mail,
  dns,
  dhcp,
  podman,
  docker,
  virtualMachine,
  liveMachine,
  service,
  script,
  program,
  address,
  understudy,
} as const satisfies Record<string, Template | TemplateFor>;

export type TemplateId = keyof typeof all;
export const templateIds = Object.keys(all) as TemplateId[];

/** Leave `system` out only for what all systems share, such as names and questions. */
export function templateOf(id: TemplateId, system: System = systemOf()): Template {
  const template = all[id];
  return typeof template === "function" ? template(system) : template;
}
