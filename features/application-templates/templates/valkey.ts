import type { Template } from "@/features/application-templates/templates/template";

export const valkey: Template = {
  name: { en: "Valkey", zh: "Valkey" },
  about: {
    en: "The open successor of Redis, from Debian 13 on.",
    zh: "Redis 的开源替代，Debian 13 起提供。",
  },
  advice: {
    en: "On every node, set bind 0.0.0.0 and a password. Valkey loses its last writes in a crash unless you set appendonly yes and appendfsync always.",
    zh: "请在每个节点上设置 bind 0.0.0.0 和密码。如果未设置 appendonly yes 和 appendfsync always，Valkey 崩溃时会丢失最近的写入。",
  },
  words: "redis cache key value store memory queue 缓存 键值 内存数据库",
  parts: [{ suffix: "Server", type: "systemd:valkey-server" }],
  started: { "valkey-server": "valkey-server" },
  sameFiles: ["/etc/valkey/valkey.conf"],
  data: { setting: "dir", mountPoint: "/var/lib/valkey" },
  // A server that only asks for a password answers; one in protected mode refuses all clients.
  checks: [{ port: 6379, send: String.raw`PING\r\n`, expect: String.raw`^(\+PONG|-NOAUTH)` }],
};
