import { EventEmitter } from "node:events";
import type { Server } from "node:http";
import { Server as TlsServer } from "node:https";
import { join } from "node:path";
import { Hono } from "hono";
import { featureConclusions, featureNodeSettings, serverFeatures } from "@/features/server";
import { inKindOrder } from "@/protocol/application-kind";
import { merged, mergedParts, partsOf } from "@/protocol/feature-list";
import { Access } from "@/server/access/access";
import type { AgentHub } from "@/server/agents/agent-hub";
import { AgentPackages } from "@/server/agents/agent-packages";
import { createAgentServer } from "@/server/agents/agent-server";
import { createAgentSocket } from "@/server/agents/agent-socket";
import { startAutomaticUpdates } from "@/server/agents/automatic-updates";
import { createJoinRoutes } from "@/server/agents/join-routes";
import { ServerRegistry } from "@/server/agents/server-registry";
import { type OperationEnds, startCatchUp } from "@/server/applications/catch-up";
import { forgetDeparture, recordDeparture } from "@/server/applications/departures";
import { createApprovals } from "@/server/approvals/approvals";
import { keepExpiry } from "@/server/approvals/keep-expiry";
import { reportEmergency } from "@/server/approvals/report-emergency";
import { withConsoleAttention } from "@/server/attention/console-attention";
import { AUDIT_RETRY_MS, AuditLog } from "@/server/audit/audit-log";
import { RequestAudit } from "@/server/audit/request-audit";
import { type SubjectNames, subjectNames } from "@/server/audit/subject-names";
import { openUpgradedDatabase } from "@/server/backup/open-upgraded-database";
import type { Clusters } from "@/server/clusters/clusters";
import { createClusters } from "@/server/clusters/create-clusters";
import { watchRenames } from "@/server/clusters/renamed-groups";
import type { Config } from "@/server/config";
import type { Database } from "@/server/database/database";
import { watchDiskSpace } from "@/server/disk-space";
import type { FeatureOperationParts, FeatureParts } from "@/server/feature-parts";
import { storeConsoleEvent } from "@/server/history/console-events";
import { watchProtection } from "@/server/history/protection-events";
import { keepRetention } from "@/server/history/retention";
import { StateRecorder } from "@/server/history/state-recorder";
import { createHandlers } from "@/server/http/api-handlers";
import { createApiRoutes } from "@/server/http/api-routes";
import { keepCertificate, tlsIdentity } from "@/server/http/browser-tls";
import { createProviderRoutes } from "@/server/http/provider-routes";
import { createScreens, noScreens } from "@/server/http/screens";
import { createSignInRoutes } from "@/server/http/sign-in-routes";
import { storageGuard } from "@/server/http/storage-guard";
import { createWebServer } from "@/server/http/web-server";
import { createApiTokens } from "@/server/identity/api-tokens";
import { CallerGuard } from "@/server/identity/caller-guard";
import { openCertificateAuthority } from "@/server/identity/certificate-authority";
import { CHECK_EVERY_MS, Directory } from "@/server/identity/directory/directory";
import { DirectoryPeople } from "@/server/identity/directory/directory-people";
import { DirectoryServers } from "@/server/identity/directory/directory-servers";
import { SettingsStore } from "@/server/identity/directory/settings-store";
import { ensureFirstAdministrator } from "@/server/identity/first-administrator";
import { FirstSignIn } from "@/server/identity/first-sign-in";
import { createInvitations } from "@/server/identity/invitations";
import { createJoinTokens } from "@/server/identity/join-tokens";
import { keptSecret } from "@/server/identity/kept-secret";
import { createPasswords } from "@/server/identity/passwords";
import { createPeople } from "@/server/identity/people";
import { readClientSecret } from "@/server/identity/provider/client-secret";
import { IdentityProvider } from "@/server/identity/provider/identity-provider";
import { createProviderLinks } from "@/server/identity/provider/provider-links";
import { openSecretsKey } from "@/server/identity/secrets-key";
import { SessionGuard } from "@/server/identity/session-guard";
import { createSignIn } from "@/server/identity/sign-in";
import { StandingSessions } from "@/server/identity/standing-sessions";
import { publishServers } from "@/server/live/joined-servers";
import { createLiveSocket } from "@/server/live/live-socket";
import { LiveState } from "@/server/live/live-state";
import { setHeapGrowth } from "@/server/load/heap-growth";
import { LoadWatch } from "@/server/load/load-watch";
import { openPorts } from "@/server/load/open-ports";
import type { Log } from "@/server/log";
import type { FeatureLifecycle } from "@/server/operations/engine/commander";
import { executorParts } from "@/server/operations/engine/executor-parts";
import { Journals } from "@/server/operations/engine/journals";
import type { FeatureOperationKinds } from "@/server/operations/engine/operation-kind";
import { operationKinds } from "@/server/operations/engine/operation-kinds";
import { createOperations } from "@/server/operations/engine/operations";
import { renewPauses } from "@/server/operations/renew-pauses";
import { audited, requestFor } from "@/server/operations/request-for";
import { repeat } from "@/server/repeat";
import { startScheduler } from "@/server/schedule/scheduler";
import type { Ending } from "@/server/shut-down";
import { checkSettings, portsOf } from "@/server/start/check-settings";
import { claimDataDirectory } from "@/server/start/data-directory";
import { checkDataDirectory } from "@/server/start/data-directory-check";
import { addressOf, closed, portOf } from "@/server/start/ports";

const featureOperations = (parts: FeatureOperationParts): FeatureOperationKinds =>
  merged(partsOf(serverFeatures, "operations").map((operations) => operations(parts)));

export interface RunningConsole {
  web: Server | TlsServer;
  agentPort: ReturnType<typeof createAgentServer>["server"];
  database: Database;
  authority: Awaited<ReturnType<typeof openCertificateAuthority>>;
  clusters: Clusters;
  live: LiveState;
  featureParts: FeatureParts;
  hub: AgentHub;
  /** Every route of the port for browsers but the screens, as registered. */
  routes: { method: string; path: string }[];
}

export interface StartOptions {
  /** The project's folder: migrations, screens, the agent's package. */
  root: string;
  version: string;
  /** false: without Next, for tests of everything else. */
  screens: boolean;
}

/**
 * Starts every part of the console. `endings` gets how to end each, in the order to use: it can be used before all
 * have started, and by whoever catches the error of a part that could not.
 */
export async function startConsole(
  config: Config,
  options: StartOptions,
  endings: Ending[],
  log: Log,
): Promise<RunningConsole> {
  const started = Date.now();
  const toEnd = (...step: Ending) => endings.unshift(step);
  await checkDataDirectory(config.dataDir);
  toEnd("data directory", await claimDataDirectory(config.dataDir));
  await checkSettings(config);
  const database = await openUpgradedDatabase(config, options, log);
  toEnd("database", () => database.close());
  const firstSignIn = new FirstSignIn(database.prisma, config.dataDir, log);
  await ensureFirstAdministrator(database.prisma, config, firstSignIn, (text) => process.stdout.write(text));
  await firstSignIn.endIfSpent();
  const secure = config.tls.mode !== "off";
  const provider =
    config.provider &&
    new IdentityProvider(config.provider, await readClientSecret(config.provider.secretFile), config.proxy);
  const signIn = createSignIn(
    database.prisma,
    (await keptSecret(join(config.dataDir, "session-key"), 32)).toString("base64"),
    secure,
  );
  const sessions = new StandingSessions(database, config.idleMinutes * 60_000);
  const guard = new SessionGuard(signIn, database, sessions);

  const auditLog = await AuditLog.open(database, config.dataDir, log);
  toEnd(...repeat("audit", AUDIT_RETRY_MS, { database, log }, () => auditLog.write()));
  const names: SubjectNames = { ...subjectNames, ...mergedParts(serverFeatures, "subjectNames") };
  const audit = new RequestAudit(auditLog, (collection, id) =>
    database.state === "up" ? names[collection]?.(database.prisma, id) : undefined,
  );
  const secretsKey = await openSecretsKey(config);
  const authority = await openCertificateAuthority(config.dataDir, config.addresses, secretsKey, log);
  const servers = await ServerRegistry.open(database, authority);
  const agentPort = createAgentServer(authority);
  const agents = createAgentSocket(agentPort.server, servers, log);
  toEnd("agents' port", () => closed(agentPort.server));
  toEnd("agents' sockets", () => agents.close());
  servers.onForgotten(agents.forget);
  const apiTokens = createApiTokens(database);
  const tokens = createJoinTokens(database, authority, () => ({
    host: config.addresses[0] ?? "localhost",
    port: portOf(agentPort.server) || config.agentPort,
  }));
  const { hub } = agents;
  const agentPackages = new AgentPackages(config.agentFolder ?? join(options.root, "dist/agent"));
  agentPort.serve(
    createJoinRoutes(
      {
        authority,
        tokens,
        servers,
        audit,
        isHeard: hub.isReachable,
        replaced: agents.cut,
        root: options.root,
        package: agentPackages,
      },
      log,
    ),
  );

  const live = new LiveState({
    database: database.state,
    disk: "ok",
    agent: null,
    servers: {},
    clusters: {},
    operations: {},
    newestEventId: 0,
    attention: [],
  });
  database.onState((state) => live.update((before) => ({ ...before, database: state })));
  toEnd("disk's state", watchDiskSpace(config.dataDir, live, log));
  publishServers(live, servers, hub);
  toEnd("agent's package", agentPackages.publish(live));
  const recorder = new StateRecorder(database, log);
  live.onClusters((states) => recorder.observe(states));
  live.onClusters(
    watchProtection((event) =>
      storeConsoleEvent({ database, live }, event).catch((error) =>
        log.warn({ error }, "a change of protection could not be stored"),
      ),
    ),
  );
  toEnd("states' record", () => recorder.close());
  toEnd(
    "states' retention",
    keepRetention(database, config.history, partsOf(serverFeatures, "deleteOld"), log),
  );
  setHeapGrowth(servers.all().length);
  const load = new LoadWatch(live);
  toEnd("watch of the load", () => load.close());
  const clusters = await createClusters({
    database,
    hub,
    secretsKey,
    publish: (change) => live.update(change),
    isBusy: (clusterId) =>
      Object.values(live.operations).some(
        (operation) =>
          operation.clusterId === clusterId &&
          (operation.state === "accepted" || operation.state === "running"),
      ),
    backgroundPauseMs: () => load.pauseMs,
    features: featureConclusions,
    outages: partsOf(serverFeatures, "readOutages"),
    deleteWithCluster: partsOf(serverFeatures, "deleteWithCluster"),
    log,
  });
  toEnd("clusters", () => clusters.close());
  const common = { database, hub, clusters, live, log, data: config, version: options.version };
  const operationEnds: OperationEnds = new EventEmitter();
  const clusterParts = executorParts(clusters, servers, {
    forgetDeparture: (serverId) => forgetDeparture(database, serverId),
    recordDeparture: (departure) => recordDeparture(database, departure),
    nodeSettings: featureNodeSettings,
    lifecycles: inKindOrder<FeatureLifecycle>(mergedParts(serverFeatures, "lifecycles")),
    agentPackage: (serverId) => agentPackages.describe(hub.greetingOf(serverId)?.packageFormat),
    agentOf: (serverId) =>
      (hub.refusalOf(serverId) ? hub.greetingOf(serverId) : clusters.report(serverId).host)?.agentDigest ??
      null,
  });
  const journals = new Journals(config.dataDir, secretsKey, log);
  toEnd("operations' journals", () => journals.close());
  const operations = await createOperations({
    database,
    hub,
    live,
    log,
    kinds: {
      ...operationKinds,
      ...featureOperations({ ...common, settings: config, disconnectFor: agents.disconnectFor }),
    },
    journals,
    executorParts: clusterParts,
    async ended(operation) {
      operationEnds.emit("ended", operation);
      await audit.operationEnded(operation);
    },
  });
  const access = new Access({
    clusterOfServer: (serverId) => clusters.ofServer(serverId)?.id ?? null,
    clusterOfOperation: (id) =>
      operations.get(id).then(
        ({ clusterId }) => clusterId,
        () => null,
      ),
    definition: (id) => clusters.all().find((each) => each.id === id)?.definition ?? null,
    state: (id) => clusters.state(id),
    revision: (id, revision) => clusters.revision(id, revision),
  });
  const ended = () => {
    guard.forgetSeen();
    sockets.checkSessions();
  };
  const people = createPeople(database, sessions, ended);
  const invitations = createInvitations(database, ended);
  const links = createProviderLinks(database, ended);
  const directory = new Directory(
    new SettingsStore(database, secretsKey),
    new DirectoryServers(config.directoryHosts),
    new DirectoryPeople(database, auditLog, ended),
    log,
  );
  const [checks, endChecks] = repeat("directory check", CHECK_EVERY_MS, { database, log }, () =>
    directory.check(),
  );
  // Not awaited: a silent directory takes longer than the shutdown may.
  toEnd(checks, () => void endChecks());
  const passwords = createPasswords(database, directory);
  const approvals = createApprovals({
    operations,
    access,
    people,
    tokens: apiTokens,
    settingsOf: (id) => clusters.all().find((each) => each.id === id),
    report: reportEmergency({ audit: auditLog, database, live, log }),
  });
  toEnd("approvals' expiry", keepExpiry(approvals, live, log));
  const parts: FeatureParts = {
    ...common,
    secretsKey,
    settings: config,
    access,
    people: { people, invitations, passwords, links, firstSignIn, directory },
    provider: provider?.name ?? null,
    servers,
    tokens,
    apiTokens,
    operations: { ...operations, request: audited(audit, operations.request) },
    requestFor: audited(
      audit,
      requestFor({ rightsOf: people.rightsOf, access, request: operations.request }),
    ),
    approvals,
    recorder,
    audit: auditLog,
  };
  const handlers = createHandlers(parts);
  toEnd(...startCatchUp({ ...parts, executorParts: clusterParts }, operationEnds));
  if (config.updatesAgents) toEnd(...startAutomaticUpdates(parts));
  toEnd(...renewPauses(parts));
  watchRenames(live, (renamed) => {
    for (const rename of partsOf(serverFeatures, "renameGroup"))
      rename(parts, renamed).catch((error) =>
        log.warn({ error, renamed }, "a record kept a group's old name"),
      );
  });
  for (const start of partsOf(serverFeatures, "start"))
    for (const ending of await start(parts)) toEnd(...ending);
  const schedules = partsOf(serverFeatures, "schedule").map((scheduleOf) => scheduleOf(parts));
  toEnd(...(await startScheduler(parts, schedules)));
  const screens = options.screens ? await createScreens(config, options.root) : noScreens;
  toEnd("screens", () => screens.close());
  const routes = createApiRoutes(
    handlers,
    new CallerGuard(guard, apiTokens),
    access,
    audit,
    storageGuard(parts),
    options.version,
    log,
  );
  const waysIn = { signIn, database, guard, audit, ended };
  const signInRoutes = new Hono()
    .route("/", createProviderRoutes({ ...waysIn, provider, links, invitations, secure, log }))
    .route("/", createSignInRoutes(signIn, { ...waysIn, directory }));
  const web = createWebServer(
    {
      api: routes.fetch,
      signIn: signInRoutes.fetch,
      screens,
      guard,
      dev: config.dev,
      provider: provider?.name ?? null,
      tls: config.tls,
      identity: await tlsIdentity(config.tls, authority),
    },
    log,
  );
  toEnd("web port", () => closed(web));
  if (config.tls.mode === "files" && web instanceof TlsServer)
    toEnd(
      "browsers' certificate",
      keepCertificate(web, config.tls, log, (items) =>
        live.update((state) => withConsoleAttention(state, "console-certificate", items)),
      ),
    );
  const sockets = createLiveSocket(
    web,
    {
      state: live,
      guard,
      audit,
      hub,
      behindProxy: config.tls.mode === "proxy",
      standing: async (ids) => (database.state === "up" ? sessions.find(ids) : null),
      used: (signedIn) => sessions.used(signedIn),
    },
    log,
  );
  toEnd("browsers' sockets", () => sockets.close());
  web.on("upgrade", (request, socket, head) => {
    if (!request.url?.startsWith("/live/")) screens.upgrade(request, socket, head);
  });

  await openPorts({ agents: agentPort.server, browsers: web }, portsOf(config), servers.all().length);
  const seconds = (Date.now() - started) / 1000;
  log.info({ web: addressOf(web), agents: addressOf(agentPort.server), seconds }, "console ready");
  return {
    web,
    agentPort: agentPort.server,
    database,
    authority,
    clusters,
    live,
    featureParts: parts,
    hub,
    routes: [...routes.routes, ...signInRoutes.routes].map(({ method, path }) => ({ method, path })),
  };
}
