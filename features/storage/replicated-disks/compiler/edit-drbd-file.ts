import { addressOf } from "@/features/storage/replicated-disks/compiler/drbd-file";
import {
  type DrbdOption,
  fastResyncOptions,
  type Memory,
  slowResyncOptions,
} from "@/features/storage/replicated-disks/compiler/fast-resync";
import { IPSEC_KEY_LINE } from "@/features/storage/replicated-disks/protocol";
import type { Copy } from "@/features/storage/replicated-disks/protocol-new-disk";
import {
  COMPARE_EVERY_MAX_DAYS,
  COPY_LIMIT_MAX_MIB,
  type DiskSettings,
  type Layout,
  layoutSchema,
} from "@/features/storage/replicated-disks/protocol-upkeep";

// Reads and changes single lines of a file of drbd-file.ts, so that lines added by an administrator stay.

/** The limit is DRBD's default too. */
export const defaultSettings: DiskSettings = {
  mode: "synchronous",
  copyLimitMib: 100,
  compareEveryDays: null,
};
/** DRBD 9 paces a resync differently, and the console cannot change its settings afterwards. */
export const newDiskSettings = (version: 8 | 9): DiskSettings =>
  version === 9 ? defaultSettings : { ...defaultSettings, copyLimitMib: 500, fastResync: true };
/** Under load, DRBD slows a resync to 250 KiB/s by default, which takes days for a large disk. */
const COPY_FLOOR_MIB = 10;
const SCHEDULE = /^# Days between comparisons: ([1-9]\d*)\n/m;
/** A line of its own for the setting, and the end of each line that the setting adds. */
const FAST_RESYNC = "# Fast resync";
const mibPerUnit: Record<string, number> = { M: 1, G: 1024 };

const optionLine = (name: string) => new RegExp(`^[ \\t]*${name}\\s+([^;\\s]+)\\s*;`, "m");
const deviceLine = (hostname: string) =>
  new RegExp(`(\\bon ${hostname.replaceAll(".", "\\.")} \\{[^}]*?\\bdisk\\s+)"?([^";]+)"?;`);

export function settingsIn(file: string): DiskSettings {
  const [, rate, unit = ""] = /^(\d+)(\w?)$/.exec(optionLine("c-max-rate").exec(file)?.[1] ?? "") ?? [];
  const mib = rate
    ? Number(rate) * (mibPerUnit[unit.toUpperCase()] ?? 1 / 1024)
    : defaultSettings.copyLimitMib;
  const days = SCHEDULE.exec(file)?.[1];
  return {
    mode: optionLine("protocol").exec(file)?.[1] === "A" ? "asynchronous" : "synchronous",
    copyLimitMib: Math.min(Math.max(1, Math.round(mib)), COPY_LIMIT_MAX_MIB),
    compareEveryDays: days ? Math.min(Number(days), COMPARE_EVERY_MAX_DAYS) : null,
    ...(file.includes(`\n${FAST_RESYNC}\n`) && { fastResync: true }),
  };
}

const optionsOf = ({ mode, copyLimitMib }: DiskSettings): DrbdOption[] => [
  ["net", "protocol", mode === "asynchronous" ? "A" : "C"],
  // DRBD refuses resource-and-stonith with protocol A.
  ["disk", "fencing", mode === "asynchronous" ? "resource-only" : "resource-and-stonith"],
  ["disk", "c-max-rate", `${copyLimitMib}M`],
  ["disk", "c-min-rate", `${Math.min(copyLimitMib, COPY_FLOOR_MIB)}M`],
  // With the default of 50 KiB in flight, a resync stays far below the limit.
  ["disk", "c-fill-target", "1M"],
];

/** The options that a running disk needs after its file has changed. */
export function optionsToApply(before: string, after: string): DrbdOption[] {
  const ofResync = slowResyncOptions.flatMap(([section, name, usual]): DrbdOption[] => {
    const value = optionLine(name).exec(after)?.[1];
    return value || optionLine(name).test(before) ? [[section, name, value ?? usual]] : [];
  });
  return [...optionsOf(settingsIn(after)), ...ofResync];
}

const withLine = (file: string, section: string, line: string): string =>
  file.replace(new RegExp(`^\\s*${section}\\s*\\{[^}\\n]*`, "m"), `$&\n    ${line}`);

/** An option that an administrator has set keeps its value. */
function withFastResync(file: string, { fastResync, copyLimitMib }: DiskSettings, memory: Memory): string {
  const plain = file.replace(new RegExp(`^.*${FAST_RESYNC}\\n`, "gm"), "");
  if (!fastResync) return plain;
  return fastResyncOptions(copyLimitMib, memory)
    .filter(([, name]) => !new RegExp(`^[^#\\n]*\\b${name}\\s`, "m").test(plain))
    .reduce(
      (text, [section, name, value]) => withLine(text, section, `${name} ${value}; ${FAST_RESYNC}`),
      plain.replace("\n", `\n${FAST_RESYNC}\n`),
    );
}

export function withSettings(file: string, settings: DiskSettings, memory: Memory): string {
  const { compareEveryDays } = settings;
  const schedule = compareEveryDays === null ? "" : `# Days between comparisons: ${compareEveryDays}\n`;
  return optionsOf(settings).reduce(
    (text, [section, name, value]) =>
      optionLine(name).test(text)
        ? text.replace(optionLine(name), `    ${name} ${value};`)
        : withLine(text, section, `${name} ${value};`),
    withFastResync(file, settings, memory).replace(SCHEDULE, "").replace("\n", `\n${schedule}`),
  );
}

const AUTHENTICATION = /^[ \t]*(?:(?:cram-hmac-alg|shared-secret)\s+(?:"[^"\n]*"|[^;\s]+)\s*;[ \t]*)+\n?/gm;

export const secretIn = (file: string): string | null =>
  /^[^#\n]*\bshared-secret\s+"?([^";]+)/m.exec(file)?.[1] ?? null;

export function withSecret(file: string, secret: string | null): string {
  const lines = secret === null ? "" : `\n    cram-hmac-alg sha256;\n    shared-secret "${secret}";`;
  return file.replace(AUTHENTICATION, "").replace(/^\s*net\s*\{/m, `$&${lines}`);
}

/** null: the disk is replicated in clear text. */
export const keyIn = (file: string): string | null => IPSEC_KEY_LINE.exec(file)?.[1] ?? null;

export const withKey = (file: string, key: string | null): string =>
  file.replace(IPSEC_KEY_LINE, "").replace("\n", key === null ? "\n" : `\n# Key for IPsec: ${key}\n`);

export const deviceIn = (file: string, hostname: string): string | null =>
  deviceLine(hostname).exec(file)?.[2] ?? null;

export const withDevice = (file: string, hostname: string, device: string): string =>
  file.replace(deviceLine(hostname), (_, start: string) => `${start}"${device}";`);

export const portIn = (file: string): string | null => /\baddress\s[^;]*:(\d+);/.exec(file)?.[1] ?? null;

const HOST_SECTION = /^([ \t]*on )(\S+)( \{[^}]*\})/gm;
const ADDRESS = /\baddress\s+(?:ipv[46]\s+)?\[?([^\];]+?)\]?:(\d+);/;

/** undefined: the file no longer has the shape that the console wrote. */
export const layoutIn = (file: string): Layout | undefined =>
  layoutSchema.safeParse({
    minor: Number(/\bminor\s+(\d+);/.exec(file)?.[1]),
    port: Number(portIn(file)),
    copies: [...file.matchAll(HOST_SECTION)].map(([, , hostname = "", body = ""]) => ({
      hostname,
      device: deviceIn(file, hostname),
      address: ADDRESS.exec(body)?.[1],
    })),
  }).data;

/** A host that is not among `copies` gives its section to the new one. */
export function withCopies(file: string, copies: readonly Copy[]): string {
  const known = [...file.matchAll(HOST_SECTION)].map(([, , hostname]) => hostname);
  const joining = copies.find(({ hostname }) => !known.includes(hostname));
  const moved = file.replace(HOST_SECTION, (section, start: string, name: string, body: string) => {
    const copy = copies.find(({ hostname }) => hostname === name) ?? joining;
    if (!copy) return section;
    return `${start}${copy.hostname}${body.replace(ADDRESS, `address ${addressOf(copy.address)}:$2;`)}`;
  });
  return copies.reduce((text, { hostname, device }) => withDevice(text, hostname, device), moved);
}

/** Whether the file has options that let an asynchronous copy fall further behind than the kernel's TCP buffers. */
export const hasOwnBuffers = (file: string): boolean =>
  /^[^#\n]*\b(sndbuf-size|rcvbuf-size|on-congestion|proxy)\b/m.test(file);
