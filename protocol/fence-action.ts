import { z } from "zod";

/** An action on a server's power. "reboot" is off, then on. */
export const fenceActionSchema = z.enum(["reboot", "off", "on"]);
export type FenceAction = z.infer<typeof fenceActionSchema>;
