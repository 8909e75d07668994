import { runCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";

const commandProperties = [
  "ExecStart",
  "ExecStartPre",
  "ExecStartPost",
  "ExecReload",
  "ExecStop",
  "ExecStopPost",
] as const;
const properties = [
  ...commandProperties,
  ...([
    "Id",
    "Names",
    "Description",
    "ActiveState",
    "Transient",
    "FragmentPath",
    "SourcePath",
    "DropInPaths",
    "PIDFile",
  ] as const),
  ...([
    "User",
    "Group",
    "SupplementaryGroups",
    "DynamicUser",
    "Environment",
    "EnvironmentFiles",
    "WorkingDirectory",
  ] as const),
  ...(["RootDirectory", "StateDirectory", "ConfigurationDirectory", "ReadWritePaths", "BindPaths"] as const),
  ...(["Triggers", "Requires", "Wants", "BindsTo", "After", "PartOf", "WantedBy", "RequiredBy"] as const),
  ...(["Listen", "TimersCalendar", "TimersMonotonic", "ActiveEnterTimestampMonotonic"] as const),
] as const;
type Property = (typeof properties)[number];

/** One block of `systemctl show`. */
export class Unit {
  readonly id: string;

  constructor(private readonly block: readonly string[]) {
    this.id = this.value("Id");
  }

  lines(...names: Property[]): string[] {
    return names.flatMap((name) =>
      this.block.filter((line) => line.startsWith(`${name}=`)).map((line) => line.slice(name.length + 1)),
    );
  }

  value(name: Property): string {
    return this.lines(name)[0] ?? "";
  }

  /** systemctl quotes words with blanks or backslashes. */
  words(...names: Property[]): string[] {
    const words = this.lines(...names)
      .join(" ")
      .matchAll(/"((?:[^"\\]|\\.)*)"|\S+/g);
    return [...words].map(([word, quoted]) => quoted?.replace(/\\(.)/g, "$1") ?? word);
  }

  get isActive(): boolean {
    return ["active", "reloading"].includes(this.value("ActiveState"));
  }

  get commands(): string[] {
    return this.lines(...commandProperties).flatMap(
      (line) => / argv\[\]=(.*) ; ignore_errors=/.exec(line)?.[1] ?? [],
    );
  }

  get files(): string[] {
    return [...this.lines("FragmentPath", "SourcePath").filter(Boolean), ...this.words("DropInPaths")];
  }

  get environmentFiles(): string[] {
    return this.lines("EnvironmentFiles")
      .map((line) => line.replace(/ \(ignore_errors=\w+\)$/, ""))
      .filter(Boolean);
  }

  get folder(): string {
    return /^[!-]?(\/.*)/.exec(this.value("WorkingDirectory"))?.[1] ?? "/";
  }
}

export const parseUnits = (output: string): Unit[] =>
  output
    .split("\n\n")
    .map((block) => new Unit(block.split("\n")))
    .filter(({ id }) => id !== "");

/** All loaded services, and the units that trigger them. */
export async function readUnits(): Promise<Unit[]> {
  const args = [
    "show",
    "--all",
    `--property=${properties.join()}`,
    "*.service",
    "*.socket",
    "*.timer",
    "*.path",
  ];
  // The command's own problem would quote its output, which has environments and command lines.
  const shown = await runCommand("systemctl", args, { timeoutMs: 30_000 }).catch(() => null);
  if (!shown) throw problemError({ code: "discovery.units-unreadable" });
  return parseUnits(shown.stdout);
}
