import type { forms } from "@/components/i18n/en/forms";
import { PLAIN_PG_CTL, versionedPgCtl } from "@/protocol/layouts";
import { featureResourceTypes, usualTypeOf } from "@/protocol/resource-claims";

export interface Question {
  parameter: string;
  label: keyof typeof forms.questions;
  /** What stands before and after the answer in the parameter's value. */
  within?: readonly [before: string, after: string];
  placeholder?: string;
}

const directory = (parameter: string): Question => ({ parameter, label: "directory" });
const configuration = (parameter: string): Question => ({ parameter, label: "configuration" });
const container: Question[] = [
  { parameter: "image", label: "image" },
  { parameter: "run_opts", label: "options" },
];

const ofStandardTypes: Readonly<Record<string, readonly Question[]>> = {
  "ocf:heartbeat:IPaddr2": [{ parameter: "ip", label: "address" }],
  "ocf:heartbeat:Filesystem": [
    { parameter: "device", label: "device", placeholder: "/dev/disk/by-id/…" },
    { parameter: "directory", label: "mountPoint" },
    { parameter: "fstype", label: "fileSystem", placeholder: "ext4" },
  ],
  "ocf:heartbeat:nginx": [configuration("configfile")],
  "ocf:heartbeat:apache": [configuration("configfile")],
  "ocf:heartbeat:pgsql": [
    {
      parameter: "pgctl",
      label: "postgresVersion",
      placeholder: `15 (Debian, Ubuntu); ${PLAIN_PG_CTL} (RHEL, SUSE)`,
      within: versionedPgCtl,
    },
    { parameter: "pgdata", label: "dataDirectory" },
    // Debian keeps it outside the data directory.
    { ...configuration("config"), placeholder: "/…/postgresql.conf" },
    { parameter: "pgport", label: "port" },
  ],
  "ocf:heartbeat:mysql": [{ parameter: "datadir", label: "dataDirectory" }, configuration("config")],
  "ocf:heartbeat:mariadb": [{ parameter: "datadir", label: "dataDirectory" }, configuration("config")],
  "ocf:heartbeat:exportfs": [
    directory("directory"),
    { parameter: "clientspec", label: "clients", placeholder: "192.0.2.0/24" },
    { parameter: "options", label: "options", placeholder: "rw" },
    { parameter: "fsid", label: "exportNumber", placeholder: "1" },
  ],
  "ocf:heartbeat:nfsserver": [directory("nfs_shared_infodir")],
  "ocf:heartbeat:VirtualDomain": [configuration("config")],
  "ocf:heartbeat:docker": container,
  "ocf:heartbeat:podman": container,
  "ocf:heartbeat:LVM-activate": [
    { parameter: "vgname", label: "volumeGroup" },
    { parameter: "vg_access_mode", label: "accessMode" },
  ],
  "ocf:heartbeat:anything": [
    { parameter: "binfile", label: "program" },
    { parameter: "cmdline_options", label: "options" },
    { parameter: "user", label: "user" },
  ],
};

const ofFeatures = Object.entries(featureResourceTypes).map(
  ([type, declared]): [string, readonly Question[] | undefined] => [
    type,
    "questions" in declared ? declared.questions : ofStandardTypes[usualTypeOf(type)],
  ],
);

/** What people set first, type by type. Everything else is under More, by the agent's own names. */
export const firstQuestions: Readonly<Record<string, readonly Question[] | undefined>> = {
  ...ofStandardTypes,
  ...Object.fromEntries(ofFeatures),
};

/** The answer that a parameter's value holds; null: it has another form, and is shown as it is. */
export function answerIn(value: string, { within }: Pick<Question, "within">): string | null {
  if (!within || value === "") return value;
  const [before, after] = within;
  const holds =
    value.startsWith(before) && value.endsWith(after) && value.length > before.length + after.length;
  return holds ? value.slice(before.length, value.length - after.length) : null;
}

/** The parameter's value with this answer. An answer that is a path is the whole value. */
export const withAnswer = (answer: string, { within }: Pick<Question, "within">): string =>
  within && answer !== "" && !answer.startsWith("/") ? within[0] + answer + within[1] : answer;
