import { once } from "node:events";
import { ControlGroup } from "@/lab/control-group";
import { listLabs } from "@/lab/existing-labs";
import { takeDown } from "@/lab/take-down";

// Started by clean-up-after.ts.
if (process.connected) await once(process, "disconnect");
const group = await ControlGroup.named(process.argv[2] ?? "");
await group.kill();
await group.remove();
for (const { name, index, state } of await listLabs()) if (state === "orphaned") await takeDown(name, index);
