import { keyValueStore } from "@/features/application-templates/templates/key-value-store";
import type { TemplateFor } from "@/features/application-templates/templates/template";

export const redis: TemplateFor = (system) => ({
  name: { en: "Redis", zh: "Redis" },
  about: {
    en: "A cache or message broker that keeps its data in memory.",
    zh: "在内存中保存数据的缓存或消息队列。",
  },
  words: "cache key value store memory queue 缓存 键值 内存数据库",
  ...keyValueStore("Redis", system),
});
