import type * as en from "@/features/planning/words.en";

/** Chinese texts about the Planning page. */
export const planning: typeof en.planning = {
  verbs: {
    "mutual-standby": "双机互备",
    priorities: "优先级",
    dependencies: "依赖关系",
    "scheduled-moves": "定时切换",
  },
  title: "{name} 的规划",
  topics: "主题",
};

export const planningPages: typeof en.planningPages = {
  planning: "规划",
};
