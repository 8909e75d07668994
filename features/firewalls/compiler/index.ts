import type { FeatureCompiler } from "@/compiler/feature-compiler";
import { withListedPorts } from "@/features/firewalls/compiler/listed-ports";

export const firewallCompiler = {
  editors: { "set-client-ports": withListedPorts },
} as const satisfies FeatureCompiler;
