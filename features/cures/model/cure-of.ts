import { type Cure, cureSchema } from "@/features/cures/protocol";
import type { Params, PhraseCode } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

export type Finding = Pick<Phrase, "code" | "params">;
type Reader = (params: Params) => { kind: Cure["kind"] } & Record<string, unknown>;

const words = (list: string | number = "") => String(list).match(/\S+/g) ?? [];

const stop: Reader = ({ unit }) => ({ kind: "stop-unit", unit });
const listenOnAll: Reader = ({ port }) => ({ kind: "listen", port, address: null });
const copy: Reader = ({ disk, from, to, units }) => ({
  kind: "copy-data",
  disk,
  from,
  to,
  units: words(units),
});
const ssh: Reader = () => ({ kind: "install", software: "ssh" });
const addHosts: Reader = ({ hosts }) => ({
  kind: "add-hosts",
  hosts: words(hosts)
    .map((entry) => entry.split("="))
    .map(([name, address]) => ({ name, address })),
});

/** Finding → its cure. A finding may have more parameters than its sentence shows. */
export const curedFindings: Partial<Record<PhraseCode | "fencing.maker.notInstalled", Reader>> = {
  "application.starts-at-boot": stop,
  "application.already-runs": stop,
  "application.not-running": ({ unit }) => ({ kind: "start-unit", unit }),
  "application.apache-binding": ({ file, address }) => ({
    kind: "set-listen",
    program: "apache",
    file,
    port: 80,
    address,
  }),
  "application.tomcat-binding": ({ file, address }) => ({
    kind: "set-listen",
    program: "tomcat",
    file,
    port: 80,
    address,
  }),
  "application.listens-elsewhere": ({ program, file, port }) => ({
    kind: "set-listen",
    program,
    file,
    port,
    address: null,
  }),
  "application.disk-empty": copy,
  "application.copy-outdated": copy,
  "application.copy-unfinished": copy,
  "replication.starts-at-boot": ({ detail }) => ({ kind: "disable-unit", unit: detail }),
  "farm.own-address-only": listenOnAll,
  "farm.port-taken": ({ port, address }) => ({ kind: "listen", port, address }),
  "protection.own-address": listenOnAll,
  "standby.unit-runs": stop,
  "standby.unit-masked": ({ unit }) => ({ kind: "unmask-unit", unit }),
  "check.names.remedy": addHosts,
  "check.loopback-name.remedy": addHosts,
  "check.old-python.remedy": () => ({ kind: "install", software: "python" }),
  "standby.no-tar": () => ({ kind: "install", software: "tar" }),
  "fault.no-nftables": () => ({ kind: "install", software: "nftables" }),
  "folder.no-ssh": ssh,
  "protection.no-ssh": ssh,
  "site.no-ssh": ssh,
  "fencing.maker.notInstalled": () => ({ kind: "install", software: "fencing" }),
  "disk-witness.no-watchdog": () => ({ kind: "load-softdog" }),
};

/** Null: it has none, or no agent would accept its values. */
export const cureOf = ({ code, params }: Finding): Cure | null =>
  cureSchema.safeParse(curedFindings[code as PhraseCode]?.(params)).data ?? null;
