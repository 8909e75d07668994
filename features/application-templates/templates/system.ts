import { type Family, familyOf } from "@/protocol/distribution";
import type { HostReport } from "@/protocol/host-report";

/** What decides a template's packages, units and paths. */
export interface System {
  /** Ubuntu has Debian's layouts. */
  family: Exclude<Family, "ubuntu">;
  /** Such as `debian 12`. */
  release: string;
  major: number;
}

/** A system of unknown family is treated as Debian. The check of the nodes then shows what does not fit. */
export function systemOf(os: Omit<HostReport["os"], "name"> = { id: "debian", version: "12" }): System {
  const family = familyOf(os);
  return {
    family: family === "el" || family === "suse" ? family : "debian",
    release: `${os.id} ${os.version}`,
    major: Number.parseInt(os.version, 10),
  };
}
