import type { TemplateFor } from "@/features/application-templates/templates/template";

const withoutAgent = {
  en: "The RHEL family leaves out the resource agent ocf:heartbeat:anything. Choose “Any systemd service” or “Your own script”.",
  zh: "RHEL 系列不提供资源代理 ocf:heartbeat:anything。请选择“任意 systemd 服务”或“自定义脚本”。",
};

export const program: TemplateFor = ({ family }) => ({
  name: { en: "Any program", zh: "任意程序" },
  about: {
    en: "A program that keeps running in the foreground until it is ended.",
    zh: "在前台持续运行直到被终止的程序。",
  },
  words: "binary generic application generic program 通用应用程序",
  refusal: family === "el" ? withoutAgent : undefined,
  parts: [{ suffix: "Program", type: "ocf:heartbeat:anything" }],
  data: {},
  checks: [{ port: null }],
});
