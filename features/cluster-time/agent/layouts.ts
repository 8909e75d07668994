import { readFamily } from "@/agent/distribution/family";
import type { Family } from "@/protocol/distribution";

export interface ChronyLayout {
  unit: string;
  /** The cluster's settings. */
  settingsFile: string;
  /** Makes the unit use them. */
  unitSettingsFile: string;
  /** As in the unit's `ExecStart`. */
  program: string;
  /** The variable with the administrator's options. */
  options: string;
}

const deb: ChronyLayout = {
  unit: "chrony.service",
  settingsFile: "/etc/chrony/understudy.conf",
  unitSettingsFile: "/etc/systemd/system/chrony.service.d/understudy.conf",
  program: "!/usr/sbin/chronyd",
  options: "$DAEMON_OPTS",
};
const rpm: ChronyLayout = {
  unit: "chronyd.service",
  // Not in /etc/chrony.d: SUSE's own chrony.conf includes that folder.
  settingsFile: "/etc/chrony-understudy.conf",
  unitSettingsFile: "/etc/systemd/system/chronyd.service.d/understudy.conf",
  program: "/usr/sbin/chronyd",
  options: "$OPTIONS",
};
const layouts: Record<Family, ChronyLayout> = { debian: deb, ubuntu: deb, el: rpm, suse: rpm };

export const readChronyLayout = async (): Promise<ChronyLayout> => layouts[await readFamily()];
