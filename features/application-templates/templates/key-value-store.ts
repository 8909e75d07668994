import type { System } from "@/features/application-templates/templates/system";
import type { Template } from "@/features/application-templates/templates/template";

/** What Redis and Valkey share. Their packages differ only in the name. */
export function keyValueStore(
  product: "Redis" | "Valkey",
  { family }: System,
): Omit<Template, "name" | "about" | "words"> {
  const name = product.toLowerCase();
  const [usual, ofInstance] = [`/etc/${name}/${name}.conf`, `/etc/${name}/default.conf`];
  const { unit, packageName, sameFiles } = {
    debian: { unit: `${name}-server`, packageName: `${name}-server`, sameFiles: [usual] },
    // EL 8 has the second file.
    el: { unit: name, packageName: name, sameFiles: [usual, `/etc/${name}.conf`] },
    suse: { unit: `${name}@default`, packageName: name, sameFiles: [ofInstance] },
  }[family];
  const hasOnlyExample = family === "suse";
  const copy = `cp -a ${ofInstance}.example ${ofInstance}`;
  return {
    advice: {
      en: `On every node, ${hasOnlyExample ? `run ${copy}, then ` : ""}set a password. ${product} loses its last writes in a crash unless you set appendonly yes and appendfsync always.`,
      zh: `请在每个节点上${hasOnlyExample ? `运行 ${copy}，然后` : ""}设置密码。如果未设置 appendonly yes 和 appendfsync always，${product} 崩溃时会丢失最近的写入。`,
    },
    parts: [{ suffix: "Server", type: `systemd:${unit}` }],
    started: { [unit]: packageName },
    listens: "redis",
    sameFiles,
    paths: hasOnlyExample ? sameFiles : [],
    data: { setting: "dir", mountPoint: `/var/lib/${name}` },
    // A server that only asks for a password answers; one in protected mode refuses all clients.
    checks: [{ port: 6379, send: String.raw`PING\r\n`, expect: String.raw`^(\+PONG|-NOAUTH)` }],
  };
}
