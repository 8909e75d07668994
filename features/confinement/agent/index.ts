import type { FeatureAgent } from "@/agent/feature-agent";
import { labelDisk } from "@/features/confinement/agent/label-disk";
import { readDenials } from "@/features/confinement/agent/read-denials";

export const confinementAgent = {
  executors: { "selinux.label-disk": labelDisk },
  readers: { denials: { units: [], read: readDenials } },
} as const satisfies FeatureAgent;
