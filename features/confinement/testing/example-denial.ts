import type { Denial } from "@/features/confinement/protocol";

export const exampleDenial = (changes: Partial<Denial> = {}): Denial => ({
  module: "SELinux",
  at: 0,
  program: "nginx",
  subject: "httpd_t",
  permissions: ["read"],
  kind: "file",
  type: "var_t",
  path: "index.html",
  port: null,
  mountPoint: null,
  ...changes,
});
