import { withWitness } from "@/compiler/editing/edit-witness";
import { withFencingEnabled } from "@/compiler/editing/with-fencing-enabled";
import { withoutFenceDevice } from "@/compiler/editing/without-fence-device";
import { withWatchdog } from "@/features/watchdog-fencing/compiler/with-watchdog";
import { problemOf } from "@/protocol/testing/problem-of";
import { sampleDefinition } from "@/server/clusters/sample-reports";

export const WITNESS = "00000000-0000-4000-8000-000000000099";
export const withDevice = withWitness(sampleDefinition, { serverId: WITNESS, address: "192.0.2.99" });
export const unfenced = withFencingEnabled(withoutFenceDevice(withDevice, "Power"), false);
export const armed = withWatchdog(unfenced);

/** The code with which a check refuses; null: it passes. */
export const refusalOf = (check: () => unknown): string | null => problemOf(check)?.code ?? null;
