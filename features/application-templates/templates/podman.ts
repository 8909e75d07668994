import type { Template } from "@/features/application-templates/templates/template";

export const podman: Template = {
  name: { en: "Podman container", zh: "Podman 容器" },
  about: {
    en: "A container without a background service.",
    zh: "由 Podman 运行的容器，无需后台服务。",
  },
  advice: {
    en: "The cluster checks the container by running /bin/true in it. If the image lacks that program, name another one in monitor_cmd.",
    zh: "群集通过在容器内运行 /bin/true 来检查容器。如果镜像中没有该程序，请在 monitor_cmd 中指定其他程序。",
  },
  words: "container image oci docker 镜像",
  parts: [{ suffix: "Container", type: "ocf:heartbeat:podman" }],
  programs: { "/usr/bin/podman": "podman" },
  data: {},
  checks: [{ port: null }],
  ownAddress: true,
};
