import { examineContainer } from "@/features/service-discovery/agent/examine-container";
import { examineJobs } from "@/features/service-discovery/agent/examine-jobs";
import { addSite, examineKnown } from "@/features/service-discovery/agent/examine-known";
import { examineUnknown } from "@/features/service-discovery/agent/examine-unknown";
import { Findings } from "@/features/service-discovery/agent/findings";
import { addData, addWritten } from "@/features/service-discovery/agent/follow-data";
import { addProgram, followPath, programsOf } from "@/features/service-discovery/agent/follow-paths";
import { inspect, isLauncher, sampleOf } from "@/features/service-discovery/agent/host/processes";
import { portAt } from "@/features/service-discovery/agent/host/sockets";
import type { Survey } from "@/features/service-discovery/agent/host/survey";
import type { Unit } from "@/features/service-discovery/agent/host/units";
import { knownProgramOf } from "@/features/service-discovery/agent/known-programs";
import {
  isCode,
  isDisposableFile,
  isOfPackages,
  isOfServer,
} from "@/features/service-discovery/agent/places";
import { toolOf } from "@/features/service-discovery/agent/resources";
import { type Subject, triggersOf } from "@/features/service-discovery/agent/subjects";

/** System services that have a port or a user of their own, or whose unit may lie in /etc. */
const SYSTEM_UNITS =
  /^((systemd|dbus|corosync|understudy|rpc|NetworkManager|cloud-init)(-.*)?|pacemaker|pcsd|sbd|sshd?|crond?|atd|chronyd?|ntp(d|sec)?|r?syslog|polkit|rpcbind|networking|ifup|dhcpcd|wicked.*|avahi-daemon|uuidd|sssd.*|nscd|nslcd|cockpit|rtkit-daemon|libstoragemgmt|docker|containerd|podman(-restart)?|libvirtd|.*getty)(@.*)?\.service$/;
/** A package's dependencies bring the libraries that it links to. Its modules lie in folders of their own. */
const LINKED_LIBRARY = /^(\/usr)?\/lib(64)?\/([^/]+-linux-[^/]+\/)?(gconv\/)?[^/]+$/;

async function addSockets(found: Findings): Promise<void> {
  const { survey, subject } = found;
  const offer = async (endpoint: string) =>
    found.offers
      .add(endpoint.startsWith("/") ? (await found.disk.resolve(endpoint)).path : endpoint)
      .add(endpoint);
  for (const inode of new Set(found.processes.flatMap(({ sockets }) => sockets))) {
    const { ports, listensAt, connectedTo } = survey.sockets;
    const [port, offered, used] = [ports.get(inode), listensAt.get(inode), connectedTo.get(inode)];
    if (port) found.ports.push(port);
    if (offered) await offer(offered);
    if (used) found.uses.add(used);
  }
  for (const line of subject.unit
    ? triggersOf(subject.unit, survey).flatMap((each) => each.lines("Listen"))
    : []) {
    const [, address = "", kind] = /^(.*) \((Stream|Datagram)\)$/.exec(line) ?? [];
    const port = /^[\d[].*:\d+$/.test(address) ? portAt(kind === "Stream" ? "tcp" : "udp", address) : null;
    if (port) found.ports.push(port);
    if (kind) await offer(port ? String(port.port) : address);
  }
}

function addUsers(found: Findings): void {
  const { unit, processes } = found.subject;
  for (const user of new Set([...processes.map(({ uid }) => uid), ...(unit?.words("User") ?? [])]))
    found.runsAs(user);
  const names = unit?.words("Group", "SupplementaryGroups") ?? [];
  for (const { gid } of [
    ...processes,
    ...found.survey.accounts.groups.filter(({ name }) => names.includes(name)),
  ])
    if (gid !== 0) found.gids.add(gid);
}

function isSystem({
  subject: { unit, container, resource },
  ports,
  runsAsRoot,
  processes,
}: Findings): boolean {
  if (!unit || container) return false;
  if (SYSTEM_UNITS.test(unit.id) || processes[0]?.name === "sshd") return true;
  const isPackaged = [unit.value("FragmentPath"), ...processes.map(({ program }) => program)]
    .filter(Boolean)
    .every(isOfPackages);
  return !resource && isPackaged && runsAsRoot && ports.length === 0 && !processes.some(knownProgramOf);
}

async function addUnit(found: Findings, unit: Unit): Promise<void> {
  await found.needAll(
    [unit, ...triggersOf(unit, found.survey)].flatMap(({ files }) => files),
    "unit",
  );
  // A unit from another folder is linked here.
  await found.needAll([`/etc/systemd/system/${unit.id}`], "unit");
  await found.needAll(unit.environmentFiles, "configuration");
  await found.needAll(await programsOf(found, unit.commands.join("\n"), unit.folder), "program");
  for (const name of unit.words("StateDirectory"))
    await addData(found, `/var/lib/${name.replace(/:.*/, "")}`);
  for (const name of unit.words("ConfigurationDirectory")) await followPath(found, `/etc/${name}`);
  for (const root of unit.words("RootDirectory")) found.gap("folder-not-searched", root);
  if (unit.value("Transient") === "yes") found.gap("list-incomplete");
  found.offers.add(unit.id);
  for (const other of unit.words("Requires", "Wants", "BindsTo", "After")) found.uses.add(other);
}

async function addProcesses(found: Findings): Promise<void> {
  const { processes, subject } = found;
  const pids = new Set(subject.processes.map(({ pid }) => pid));
  const parents = processes.filter((each) => !pids.has(each.parent) && !isLauncher(each));
  for (const process of processes) {
    const known = knownProgramOf(process);
    if (!known || processes.some(({ pid, program }) => pid === process.parent && program === process.program))
      continue;
    // A supervisor that also runs other programs keeps its own name.
    if (parents.every((each) => knownProgramOf(each) === known)) found.name = known.name;
    await examineKnown(found, known, process);
  }
  for (const process of processes) {
    const isPackaged = [
      process.program,
      ...process.read.filter((file) => /\.(so[.\d]*|node)$/.test(file)),
    ].every(isOfPackages);
    // A snap, or a program in /tmp.
    if (isOfServer(process.program)) found.gap("list-incomplete");
    const loaded = process.read.filter(
      (file) => isCode(file) && !(isPackaged && found.name && LINKED_LIBRARY.test(file)),
    );
    for (const file of [process.program, ...loaded]) await addProgram(found, file);
    const known = knownProgramOf(process);
    // A web server writes only logs and buffers outside its sites.
    for (const file of new Set(process.written))
      if (!known?.directives?.roots || isDisposableFile(file)) await addWritten(found, file, known?.content);
  }
}

async function examineOne(subject: Subject, survey: Survey): Promise<Findings> {
  const { unit, container, resource } = subject;
  const found = new Findings(
    subject,
    survey.disk.isLate ? [] : await Promise.all(sampleOf(subject.processes).map(inspect)),
    survey,
  );
  if (survey.disk.isLate) found.gap("list-incomplete");
  await addSockets(found);
  if (!container) addUsers(found);
  found.isSystem = isSystem(found);
  if (found.isSystem) {
    await found.needAll(unit?.files ?? [], "unit");
    return found;
  }
  await (container ? examineContainer(found, container) : addProcesses(found));
  if (unit) await addUnit(found, unit);
  const named = [...(resource?.parameters.values() ?? [])].filter((value) => /^\/\S*bin\/./.test(value));
  if (!container) await found.needAll(await programsOf(found, named.join("\n"), "/"), "program");
  const tool = resource && toolOf(resource);
  if (tool) {
    await found.needAll(await programsOf(found, tool, "/"), "program");
    await found.needAll([resource.parameters.get("config") ?? "/"], "configuration");
  } else if (!container && !found.name && (!unit || unit.id.endsWith(".service")))
    await examineUnknown(found);
  return found;
}

/** The other services that one uses. Of several databases of a kind, a port or socket decides. */
export function usedBy(found: Findings, all: readonly Findings[]): Findings[] {
  if (found.isSystem) return [];
  const uses = [...found.uses].filter((each) => !found.offers.has(each));
  const offering = (endpoint: string) =>
    all.filter((other) => other !== found && !other.isSystem && other.offers.has(endpoint));
  const isKind = (endpoint: string) => /^[a-z]+$/.test(endpoint);
  const certain = uses.filter((each) => !isKind(each)).flatMap(offering);
  const likely = uses
    .filter(isKind)
    .map(offering)
    .filter((databases) => !databases.some((each) => certain.includes(each)));
  return [...new Set([...certain, ...likely.flat()])];
}

export async function examine(subjects: readonly Subject[], survey: Survey): Promise<Findings[]> {
  const all: Findings[] = [];
  for (const subject of subjects) all.push(await examineOne(subject, survey));
  const runners = all.filter(
    ({ processes, subject }) =>
      !subject.container && processes.some((each) => knownProgramOf(each)?.runsSites),
  );
  for (const runner of runners) {
    const webServers = all.filter((each) => usedBy(each, all).includes(runner));
    for (const root of webServers.flatMap(({ documentRoots }) => [...documentRoots]))
      await addSite(runner, root);
    if (runner.documentRoots.size === 0) runner.gap("sites-unknown");
  }
  for (const found of all) if (!found.isSystem) await examineJobs(found);
  return all;
}
