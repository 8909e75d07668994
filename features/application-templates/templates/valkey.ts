import { keyValueStore } from "@/features/application-templates/templates/key-value-store";
import type { TemplateFor } from "@/features/application-templates/templates/template";

export const valkey: TemplateFor = (system) => ({
  name: { en: "Valkey", zh: "Valkey" },
  about: {
    en: "The open successor of Redis, on newer systems.",
    zh: "Redis 的开源替代，较新的系统提供。",
  },
  words: "redis cache key value store memory queue 缓存 键值 内存数据库",
  ...keyValueStore("Valkey", system),
});
