import type * as en from "@/features/dependency-map/words.en";

/** Chinese texts about the picture of dependencies. */
export const dependencyMap: typeof en.dependencyMap = {
  title: "组之间的依赖关系",
  intro: "箭头指向被依赖的组。组内资源按从上到下的顺序启动。",
  none: "各组之间没有依赖关系。",
  howToAdd: "要添加依赖关系，请打开资源的“属性 ▸ 依赖关系”。",
  independent: "独立的组",
  must: {
    order: "{one} 在 {other} 之后启动",
    together: "{one} 与 {other} 同节点运行",
    apart: "{one} 不与 {other} 同节点运行",
  },
  should: {
    order: "同时启动时，{one} 在 {other} 之后",
    together: "{one} 尽量与 {other} 同节点运行",
    apart: "{one} 尽量避开 {other}",
  },
};
