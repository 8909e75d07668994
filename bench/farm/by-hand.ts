import type { Target } from "@/features/load-balancing/testing/clients";
import type { LabHost } from "@/lab/lab";

const haproxy = (hosts: LabHost[], { port }: Target) => `defaults
  mode tcp
  timeout connect 500ms
  timeout client 30s
  timeout server 30s
  retries 3
  option redispatch 1
listen farm
  bind :${port}
  balance roundrobin
  option httpchk GET /health
  default-server check inter 1s fastinter 250ms fall 2 rise 2
${hosts.map(({ name, addresses }) => `  server ${name} ${addresses.public}:80\n`).join("")}`;

const keepalived = ({ host }: Target, priority: number) => `vrrp_instance farm {
  version 3
  interface eth0
  virtual_router_id 80
  priority ${priority}
  advert_int 0.1
  virtual_ipaddress {
    ${host}/24
  }
}
`;

/** keepalived and HAProxy, tuned as an administrator would. The first host has the address whenever it runs. */
export async function makeByHand(hosts: LabHost[], target: Target): Promise<void> {
  for (const [i, host] of hosts.entries()) {
    await host.writeFile("/etc/haproxy/haproxy.cfg", haproxy(hosts, target));
    await host.writeFile("/etc/keepalived/keepalived.conf", keepalived(target, 200 - 50 * i));
    for (const verb of ["enable", "restart"]) await host.run(["systemctl", verb, "haproxy", "keepalived"]);
  }
}
