import {
  fencingOptionNames,
  fencingSayings,
  STARTUP_FENCING,
  startupState,
  switchState,
} from "@/compiler/editing/fencing-state";
import type { Definition } from "@/protocol/definition";

const options = [
  { names: fencingOptionNames, read: switchState },
  { names: [STARTUP_FENCING], read: startupState },
];

/** Whether a change switches fencing off, or may do so: a set of options with a rule counts if it is new or changed. */
export const fencingOff = (before: Definition, after: Definition): boolean =>
  options.some(({ names, read }) => {
    const [now, wanted] = [read(before), read(after)];
    if (now === "off" || wanted === "on") return false;
    if (now === "on" || wanted === "off") return true;
    return JSON.stringify(fencingSayings(before, names)) !== JSON.stringify(fencingSayings(after, names));
  });
