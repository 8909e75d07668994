import { z } from "zod";
import { typeIn } from "@/features/confinement/model/file-types";
import { type Denial, denialSchema } from "@/features/confinement/protocol";

export interface LoggedDenial {
  denial: Denial;
  /** The kernel's name of the file's block device. */
  device: string | undefined;
}

/** As auditd and the kernel's log begin a record of the kernel. Programs can write other types, with any text. */
const HEAD = /^(?:node=\S+ |audit: )?type=(?:AVC|1400) (?:msg=)?audit\(([\d.]+):\d+\): (.*)/;
/** auditd appends its interpretations after this character. */
const ENRICHED = "\x1d";
/** Descriptors that a daemon inherits from its resource agent. SELinux closes them, and the daemon runs. */
const INHERITED = /^(pipe|socket):\[|^\/tmp\/.* \(deleted\)$/;
const entrySchema = z.object({
  MESSAGE: z.string(),
  _TRANSPORT: z.string(),
  __REALTIME_TIMESTAMP: z.string(),
});

export const parseAuditLog = (text: string): LoggedDenial[] =>
  text.split("\n").flatMap((line) => {
    const [, seconds, record] = HEAD.exec(line.split(ENRICHED)[0] ?? "") ?? [];
    return record ? parseRecord(record, Number(seconds) * 1000) : [];
  });

/** Output of `journalctl --output=json`. */
export const parseJournal = (text: string): LoggedDenial[] =>
  text
    .split("\n")
    .filter((line) => /denied/i.test(line))
    .flatMap((line) => entrySchema.safeParse(JSON.parse(line)).data ?? [])
    .flatMap(({ MESSAGE, _TRANSPORT, __REALTIME_TIMESTAMP }) =>
      _TRANSPORT === "audit"
        ? parseRecord(MESSAGE.replace(/^AVC /, ""), Number(__REALTIME_TIMESTAMP) / 1000)
        : parseAuditLog(MESSAGE),
    );

/** The kernel quotes a text, or writes it in hexadecimal if it has a space, a quote or anything but printable ASCII. */
function fieldsOf(record: string): Map<string, string> {
  const pairs = [...record.matchAll(/(\w+)=(?:"([^"]*)"|(\S+))/g)].map(([, name = "", quoted, bare = ""]) => {
    const isText = ["comm", "name", "path", "profile"].includes(name);
    const value = quoted ?? (isText ? Buffer.from(bare, "hex").toString() : bare);
    const shown = value.replace(/\p{C}/gu, "\ufffd");
    return [name, shown.length > 400 ? `${[...shown].slice(0, 400).join("")}…` : shown] as const;
  });
  return new Map(pairs);
}

function parseRecord(record: string, at: number): LoggedDenial[] {
  const fields = fieldsOf(record);
  const { data: denial } = denialSchema.safeParse({
    at: Math.round(at),
    program: fields.get("comm") ?? "",
    path: fields.get("path") ?? fields.get("name") ?? null,
    mountPoint: null,
    ...(record.startsWith('apparmor="DENIED"') ? ofAppArmor(fields) : ofSELinux(record, fields)),
  });
  return denial ? [{ denial, device: fields.get("dev") }] : [];
}

/** null: nothing that matters was blocked. */
function ofSELinux(record: string, fields: Map<string, string>) {
  const permissions = /^avc: +denied +\{ ([\w ]+) \}/.exec(record)?.[1]?.split(" ");
  if (!permissions || fields.get("permissive") === "1" || INHERITED.test(fields.get("path") ?? ""))
    return null;
  const port = fields.get("dest") ?? fields.get("src");
  return {
    module: "SELinux",
    subject: typeIn(fields.get("scontext")),
    permissions,
    kind: fields.get("tclass"),
    type: typeIn(fields.get("tcontext")),
    port: port ? Number(port) : null,
  };
}

function ofAppArmor(fields: Map<string, string>) {
  const denied = fields.get("capname") ?? fields.get("denied_mask") ?? fields.get("operation");
  // Older kernels name no class.
  const kind = fields.get("class") ?? (fields.has("fsuid") ? "file" : fields.get("operation"));
  return {
    module: "AppArmor",
    subject: fields.get("profile"),
    permissions: denied?.match(/\w+/g),
    kind: fields.has("capname") ? "capability" : kind,
    type: null,
    port: null,
  };
}
