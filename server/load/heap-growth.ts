import { setFlagsFromString } from "node:v8";
import { MANY_SERVERS } from "@/server/load/limits";

/**
 * Lets the heap of a large console grow to three times what it holds before it is collected. Node's default of four times costs
 * hundreds of megabytes, and the small heap of the Debian service would be collected all the time.
 */
export function setHeapGrowth(servers: number): void {
  if (servers > MANY_SERVERS) setFlagsFromString("--heap-growing-percent=200");
}
