import { Account } from "@/features/cloud/testing/account";
import { awsContract } from "@/features/cloud/testing/aws-contract";
import type { Moto } from "@/features/cloud/testing/moto";
import { openStandIn, type StandIn } from "@/features/cloud/testing/stand-in";
import type { Lab, LabHost } from "@/lab/lab";
import { bridgeOf } from "@/lab/layout";
import { command } from "@/lab/run-command";

/** An address of the cluster's range, outside the lab's subnets. */
export const routedAddress = ({ index }: Lab, number: number): string => `10.81.${index}.${number}`;

/** From now on and after each start: EC2's firmware, no subnet in common with other hosts, and no default route. */
export async function makeInstance(lab: Lab, host: LabHost): Promise<void> {
  const script = `set -e
mkdir -p /run/class/net
cp -P /sys/class/net/eth? /run/class/net
mkdir -p /run/class/dmi/id
echo Amazon EC2 >/run/class/dmi/id/sys_vendor
mount --bind /run/class /sys/class
ip -4 address flush dev eth1
ip -4 address flush dev eth0
ip address add ${host.addresses.public}/32 dev eth0
ip route add ${lab.gateway.replace(/1$/, "0/24")} dev eth0
`;
  await host.writeFile("/etc/instance.sh", script);
  await host.writeFile(
    "/etc/systemd/system/instance.service",
    "[Unit]\nBefore=corosync.service understudy-agent.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/sh /etc/instance.sh\n[Install]\nWantedBy=multi-user.target\n",
  );
  await host.run(["systemctl", "enable", "--now", "instance"]);
}

/** EC2 for a lab: stopping an instance cuts its host's power, and this machine routes by the route table. */
export async function openEc2(lab: Lab, moto: Moto): Promise<StandIn> {
  const account = new Account(
    Object.fromEntries(lab.hosts.map(({ name, addresses }) => [name, addresses.public])),
  );
  // These routes end with the lab's bridge.
  const route = (...what: string[]) =>
    command(["ip", "route", "replace", ...what, "dev", bridgeOf(lab.index, "public")]);
  await route(`${routedAddress(lab, 0)}/24`);
  account.onPower = ({ name }, on) => (on ? lab.host(name).start() : lab.host(name).crash());
  account.onChange = () =>
    Promise.all(account.routes.map(({ destination, to }) => route(destination, "via", to.address)));
  return openStandIn(awsContract(moto), account, lab.gateway);
}
