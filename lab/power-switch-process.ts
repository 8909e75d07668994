/** The power switch as a process of its own, so that it outlives `lab up` and ends with `lab down`. */
import { attachLab } from "@/lab/existing-labs";
import { readRecord, writeRecord } from "@/lab/lab-record";
import { startPowerSwitch } from "@/lab/power-switch";
import { processIdentity } from "@/lab/process-identity";

const [name = "", firmwareMs = "0"] = process.argv.slice(2);
const record = await readRecord(name);
if (!record) throw new Error(`the lab ${name} was taken down`);
// Recorded here and first: the starter can be killed at any time, and an unrecorded switch would hold its port for ever.
await writeRecord({ ...record, powerSwitch: await processIdentity(process.pid) });
await startPowerSwitch(await attachLab(name), Number(firmwareMs));
process.send?.("ready");
