import { expect, it } from "vitest";
import { withSystemId } from "@/features/storage/shared-disks/agent/volume-tasks";

it.each([
  'global {\n\t# system_id_source = "none"\n}\n',
  'global {\n  system_id_source="none"\n}\n',
  "devices {\n}\n",
])("lvm.conf gets exactly one source of the system ID: %j", (conf) => {
  expect(withSystemId(conf)).toContain('global {\n\tsystem_id_source = "uname"\n');
  expect(withSystemId(conf).match(/^\s*system_id_source/gm)).toHaveLength(1);
});
