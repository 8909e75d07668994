import {
  AGENT_PACKAGE,
  HELPER_FOLDER,
  type TemplateFor,
} from "@/features/application-templates/templates/template";

const check = `${HELPER_FOLDER}/dhcp-check`;

const layouts = {
  debian: {
    unit: "isc-dhcp-server",
    name: "isc-dhcp-server",
    sameFiles: ["/etc/dhcp/dhcpd.conf", "/etc/default/isc-dhcp-server"],
    leases: "/var/lib/dhcp",
  },
  el: { unit: "dhcpd", name: "dhcp-server", sameFiles: ["/etc/dhcp/dhcpd.conf"], leases: "/var/lib/dhcpd" },
  suse: {
    unit: "dhcpd",
    name: "dhcp-server",
    sameFiles: ["/etc/dhcpd.conf", "/etc/sysconfig/dhcpd"],
    leases: "/var/lib/dhcp/db",
  },
};

export const dhcp: TemplateFor = ({ family }) => {
  const { unit, name, sameFiles, leases } = layouts[family];
  return {
    name: { en: "DHCP server", zh: "DHCP 服务器" },
    about: {
      en: "Gives addresses to the computers of a network; its leases move with it.",
      zh: "为网络中的计算机分配地址，租约数据随之移动。",
    },
    advice: {
      en: "The server must serve the network of its address. In dhcpd.conf, set server-identifier to that address, so that clients renew their leases there. Unless you also set authoritative, the check reserves one address of the pool.",
      zh: "DHCP 服务器必须为其地址所在的网络提供服务。请在 dhcpd.conf 中将 server-identifier 设为该地址，客户端才会向它续租。如果未设置 authoritative，检查会占用地址池中的一个地址。",
    },
    words: "isc-dhcp-server dhcpd lease address 租约 地址分配",
    parts: [{ suffix: "Server", type: `systemd:${unit}` }],
    started: { [unit]: name },
    programs: { [check]: AGENT_PACKAGE },
    sameFiles,
    data: { mountPoint: leases },
    checks: [{ command: (address) => `${check} ${address}`, port: 67, protocol: "udp" }],
    isIpv4Only: true,
  };
};
