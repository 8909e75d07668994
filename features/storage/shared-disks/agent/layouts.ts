import { readFamily } from "@/agent/distribution/family";
import type { Family } from "@/protocol/distribution";

interface IscsiLayout {
  /** Logs in to the recorded targets at boot. */
  loginUnit: string;
  /** Logs out at shutdown, if the login unit does not. */
  logoutUnit?: string;
  /** Without a multipath.conf, multipathd takes exactly the disks that were registered. EL's does not start then. */
  isMultipathStrict: boolean;
}

const deb: IscsiLayout = { loginUnit: "open-iscsi.service", isMultipathStrict: true };
const rpm: IscsiLayout = { loginUnit: "iscsi.service", isMultipathStrict: false };
const layouts: Record<Family, IscsiLayout> = {
  debian: deb,
  ubuntu: deb,
  el: { ...rpm, logoutUnit: "iscsi-shutdown.service" },
  suse: rpm,
};

export const readIscsiLayout = async (): Promise<IscsiLayout> => layouts[await readFamily()];
