import type { Template } from "@/features/application-templates/templates/template";

export const redis: Template = {
  name: { en: "Redis", zh: "Redis" },
  about: {
    en: "A cache or message broker that keeps its data in memory.",
    zh: "在内存中保存数据的缓存或消息队列。",
  },
  advice: {
    en: "On every node, set bind 0.0.0.0 and a password. Redis loses its last writes in a crash unless you set appendonly yes and appendfsync always.",
    zh: "请在每个节点上设置 bind 0.0.0.0 和密码。如果未设置 appendonly yes 和 appendfsync always，Redis 崩溃时会丢失最近的写入。",
  },
  words: "cache key value store memory queue 缓存 键值 内存数据库",
  parts: [{ suffix: "Server", type: "systemd:redis-server" }],
  started: { "redis-server": "redis-server" },
  sameFiles: ["/etc/redis/redis.conf"],
  data: { setting: "dir", mountPoint: "/var/lib/redis" },
  // A server that only asks for a password answers; one in protected mode refuses all clients.
  checks: [{ port: 6379, send: String.raw`PING\r\n`, expect: String.raw`^(\+PONG|-NOAUTH)` }],
};
