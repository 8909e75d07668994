import type { Template } from "@/features/application-templates/templates/template";

export const podman: Template = {
  name: { en: "Podman container", zh: "Podman 容器" },
  about: {
    en: "A container without a background service.",
    zh: "由 Podman 运行的容器，无需后台服务。",
  },
  words: "container image oci docker 镜像",
  parts: [{ suffix: "Container", type: "ocf:heartbeat:podman" }],
  programs: { "/usr/bin/podman": "podman" },
  data: {},
  checks: [{ port: null }],
  ownAddress: true,
};
