import type { TemplateFor } from "@/features/application-templates/templates/template";

const layouts = {
  debian: {
    started: { named: "bind9" },
    sameFiles: ["/etc/bind/named.conf", "/etc/bind/named.conf.options", "/etc/bind/named.conf.local"],
    data: { mountPoint: "/var/lib/bind" },
  },
  el: {
    started: { named: "bind" },
    sameFiles: ["/etc/named.conf"],
    data: { mountPoint: "/var/named" },
    advice: {
      en: "This system's BIND accepts only local clients. On every node, change listen-on and allow-query in /etc/named.conf.",
      zh: "此系统的 BIND 默认只接受本机查询。请在每个节点上修改 /etc/named.conf 中的 listen-on 和 allow-query。",
    },
  },
  suse: {
    started: { named: "bind" },
    sameFiles: ["/etc/named.conf"],
    data: { mountPoint: "/var/lib/named" },
  },
};

export const dns: TemplateFor = ({ family }) => ({
  name: { en: "DNS server", zh: "DNS 服务器" },
  about: {
    en: "BIND resolves names at one address, which moves with it.",
    zh: "BIND 在同一个地址上提供域名解析，地址随服务一起移动。",
  },
  words: "bind bind9 named name server domain 域名 解析",
  parts: [{ suffix: "Server", type: "systemd:named" }],
  ...layouts[family],
  // Asks for the server's version: it answers that itself, whether or not it reaches other servers.
  checks: [
    {
      port: 53,
      protocol: "udp",
      send: String.raw`Un\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00\x07version\x04bind\x00\x00\x10\x00\x03`,
      expect: String.raw`^Un[\x80-\xff]`,
    },
  ],
});
