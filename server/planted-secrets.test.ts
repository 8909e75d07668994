import { generateKeyPairSync, randomBytes, randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { settleLinks } from "@/compiler/corosync-conf/links";
import { applyEdit } from "@/compiler/editing/apply-edit";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { everyAnswer } from "@/lab/stand/every-answer";
import { everyRow } from "@/lab/stand/every-row";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import { keyInFile } from "@/lab/stand/key-in-file";
import { findPlanted } from "@/lab/stand/planted-secrets";
import { ResponseRecord } from "@/lab/stand/response-record";
import { SecretSearch } from "@/lab/stand/secret-search";
import { totpOf } from "@/lab/stand/totp";
import { api, type EndpointName } from "@/protocol/api";
import { MASK } from "@/protocol/secret-name";
import { openLive } from "@/server/http/testing/open-live";
import { consoleWithSilentProvider } from "@/server/identity/provider/testing/console-with-provider";
import { createLog } from "@/server/log";
import { testFolder } from "@/server/start/testing/test-folders";
import { goodInAddress } from "@/server/testing/bad-addresses";
import { type ConsoleUnderTest, eventually, PASSWORD } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";
import { excusedEndpoints, isCallOf } from "@/server/testing/planted-endpoints";
import { standInNodes } from "@/server/testing/stand-in-nodes";

const DEVICE = "Power";
const marked = () => `planted "${randomBytes(9).toString("base64url")}" & <more>`;
const inXml = (text: string) =>
  text.replace(/&/g, "&amp;").replace(/</g, "&lt;").replace(/>/g, "&gt;").replace(/"/g, "&quot;");

/** Files whose business it is to hold one. */
const ownFiles = /^(session-key|secrets-key|audit-key|password): /;

describe("secrets in API objects (Rancher CVE-2021-36782): planted ones are nowhere", {
  timeout: 300_000,
}, () => {
  let tested: ConsoleUnderTest;
  let owner: string;
  let clusterId: string;
  let joined: Awaited<ReturnType<typeof joinedCluster>>;
  let nodes: Awaited<ReturnType<typeof standInNodes>>;
  /** Of both nodes, a line each millisecond. */
  let nodeLog: string[] = [];
  const succeeded: [method: string, address: string][] = [];
  let logged = "";
  const search = new SecretSearch();
  const told = new ResponseRecord();
  const log = createLog("trace", {
    write: (line: string) => {
      logged += line;
    },
  });
  const scene = consoleWithSilentProvider(LabIdentityProvider.start, {}, log);

  beforeAll(async () => {
    ({ tested, owner } = scene);
    search.plant("the client's secret", scene.provider.clientSecret);
    search.plant("the password", PASSWORD);
    search.plant("the signature of the owner's session", decodeURIComponent(owner).split(".").at(-1) ?? "");
    const tried = settleLinks(triedDefinition(), triedDefinition());
    const definition = { ...tried, secretParameters: { [DEVICE]: ["password"] } };
    joined = await joinedCluster(tested, owner, { definition });
    ({ clusterId } = joined);
    const secrets = { [DEVICE]: { password: planted("a fence device's secret") } };
    await tested.parts.clusters.save(clusterId, {
      definition: tested.parts.clusters.require(clusterId).definition,
      secrets,
      author: "root",
      reason: "test",
      expectedRevision: 1,
      creationOperationId: null,
    });
    for (const file of ["session-key", "secrets-key", "audit-key"]) {
      const key = await readFile(join(tested.dataDir, file), "utf8");
      search.plant(file, Buffer.from(key.trim(), "base64"));
    }
    for (const who of ["authority", "console"])
      search.plant(`the key of the ${who}`, await keyInFile(tested.dataDir, who));
  }, 120_000);
  afterAll(() => {
    nodes?.close();
    told.close();
  });

  /** Asks, and keeps what was answered to be looked through. */
  const ask = async (method: string, path: string, as: string, body?: unknown) => {
    const answer = await tested.call(method, path, as, body);
    told.add(`answer of ${method} ${path}`, JSON.stringify(answer.body));
    if (answer.status === 200) succeeded.push([method, path]);
    return answer;
  };
  const ofCluster = async (method: string, path: string, body?: unknown) => {
    const answer = await ask(method, `/api/v1/clusters/${clusterId}/${path}`, owner, body);
    expect(answer.status, JSON.stringify(answer.body)).toBe(200);
    return answer.body;
  };
  const planted = (name: string, value = marked()) => {
    search.plant(name, value);
    return value;
  };
  const revision = () => tested.parts.clusters.require(clusterId).revision;
  /** Previews a request in every way, runs it, and answers how it ended. */
  const operate = async (asked: { type: string; [field: string]: unknown }) => {
    const request = { id: randomUUID(), clusterId, ...asked };
    await ask("POST", api.judgeOperation.path, owner, request);
    const previewed = await ofCluster("POST", "commands", request);
    await ask("POST", `/api/v1/clusters/${clusterId}/port-preview`, owner, request);
    const accepted = await eventually("the cluster is free", async () => {
      const answer = await ask("POST", api.requestOperation.path, owner, request);
      return answer.status !== 409 && answer;
    });
    if (accepted && accepted.status !== 200) return { state: "refused", problem: accepted.body };
    const path = `/api/v1/operations/${request.id}`;
    const ended = await eventually(
      "it has ended",
      async () => {
        const { body } = await ask("GET", path, owner);
        return body.endedAt && body;
      },
      60,
    );
    const { body: commands } = await ask("GET", `${path}/commands`, owner);
    return { state: ended.state, problem: ended.problem, commands: [previewed.pcs, commands.pcs] };
  };
  const succeeds = async (asked: Parameters<typeof operate>[0]) => {
    const ended = await operate(asked);
    expect(ended.problem).toBeUndefined();
    return ended;
  };
  const edit = async (...edits: object[]) => {
    await ofCluster("POST", "previews", { edits });
    return succeeds({ type: "configuration.change", expectedRevision: revision(), edits });
  };
  const isOnNodes = (secret: string) => nodes.cib().includes(`value="${inXml(secret)}"`);
  const resource = (name: string, secret: string, more = {}) => ({
    name,
    type: "ocf:shop:database",
    parameters: { test_passwd: secret, ...more },
  });

  it("people's: passwords, links, second factors, recovery codes, tokens of programs and of servers", async () => {
    const person = await tested.addPerson(owner, "ann", { console: "viewer", clusters: {} });
    const post = (path: string, body: object) =>
      tested.call("POST", `/api/auth/two-factor/${path}`, person, body);
    const { body } = await post("enable", { password: PASSWORD });
    search.plant("a second factor", new URL(body.totpURI).searchParams.get("secret") ?? "");
    for (const code of body.backupCodes) search.plant("a recovery code", code);
    await post("verify-totp", { code: totpOf(body.totpURI) });
    await post("verify-backup-code", { code: body.backupCodes[0] }).catch(() => {});
    search.plant("an invitation", (await scene.invite()).secret);
    const token = planted("a token", (await scene.makeToken(owner)).body.secret);
    await ask("GET", "/api/v1/state", `Bearer ${token}`);
    search.plant("a join line", (await tested.joinSecret(owner)).secret);
    // What is wrong beside it must not make the refusal repeat it.
    const wrong = planted("a password that was refused");
    for (const body of [
      { password: [wrong] },
      { password: wrong, more: 1 },
      { secret: wrong, password: wrong },
      wrong,
    ])
      for (const path of [
        "session/confirmations",
        "session/password",
        "invitation-acceptances",
        "invitation-lookups",
      ])
        await ask("POST", `/api/v1/${path}`, owner, body);
    await tested.signIn(wrong).catch(() => {});
  });

  it("fence devices': given with a request that is taken, refused, or malformed, in every place there is", async () => {
    const secret = planted("a fence device's secret in a request");
    const edit = {
      type: "set-fence-device",
      device: null,
      name: "New",
      fenceType: "fence_x",
      delay: null,
      parameters: {},
      secretParameters: ["password"],
      plugs: { alpha: "1" },
    };
    const element = (value: string) => ({
      type: "set-element",
      section: "resources",
      id: null,
      xml: `<primitive id="F" class="stonith" type="fence_x"><instance_attributes id="a"><nvpair id="p" name="passwd" value="${value}"/></instance_attributes></primitive>`,
    });
    const escaped = inXml(secret);
    const change = { type: "configuration.change", clusterId, expectedRevision: 2, edits: [edit] };
    const check = { type: "fencing.check", clusterId, serverIds: [randomUUID()], devices: [] };
    const asked: object[] = [
      { ...change, secrets: { New: { password: secret } } },
      { ...change, secrets: { New: { password: [secret] } } },
      { ...change, secrets: { [DEVICE]: { password: secret } } },
      { ...change, secrets: secret },
      { ...change, edits: [{ ...edit, parameters: { password: secret } }] },
      { ...change, edits: [{ ...edit, parameters: { snmp_community: secret } }] },
      { ...change, edits: [element(escaped)] },
      { ...change, edits: [element(escaped)], expectedRevision: 1 },
      { ...change, edits: [element(secret)] },
      { ...check, secrets: { New: { password: secret } } },
      { ...check, clusterId: null, secrets: { New: { password: secret } } },
      { type: "nonsense", secrets: { New: { password: secret } } },
    ];
    for (const each of asked) {
      const request = { id: randomUUID(), ...each };
      for (const as of [owner, ""]) await ask("POST", "/api/v1/operations", as, request);
      const { edits } = request as { edits?: object[] };
      await ask("POST", `/api/v1/clusters/${clusterId}/previews`, owner, { edits });
    }
    await eventually("none runs any more", async () => {
      const { body } = await tested.call("GET", "/api/v1/operations", owner);
      return body.every(({ state }: { state: string }) => state !== "accepted" && state !== "running");
    });
  });

  it("servers': digests of files and names of users' files in their reports", async () => {
    const digest = planted("a watched file's digest", randomBytes(16).toString("hex"));
    const page = planted("a page's digest", randomBytes(16).toString("hex"));
    const conflicts = { count: 1, folder: "/kept", newest: [planted("the name of a user's file")] };
    const farm = { address: "192.0.2.7", reason: null, detail: "", isConverging: false, isDrained: false };
    const reported = {
      watchedPaths: [{ path: "/etc/shop.conf", digest }],
      syncedFolders: [{ id: randomUUID(), copies: [], conflicts }],
      farms: [{ ...farm, page, open: 0, servers: [] }],
    };
    nodes = await standInNodes(tested, joined, reported, {
      "resource.validate": ({ parameters }) => ({
        valid: !parameters.wrong,
        supported: true,
        output: parameters.wrong ? `cannot sign in with ${parameters.test_passwd}` : "",
      }),
      "service.check-configuration": () => ({ valid: false, output: nodeLog.join("\n").slice(-4000) }),
      // As agents of earlier releases: they filter and cut raw lines.
      "logs.read": ({ text, about, from, to, lines: limit }) => {
        const line = { source: "service", level: "error", program: "shop", resource: null };
        const found = nodeLog
          .map((each, index) => ({
            ...line,
            key: `j${index}`,
            at: 100_000 + index,
            text: each.slice(0, 4000),
          }))
          .filter(({ at }) => at >= (from ?? at) && at <= (to ?? at))
          .filter((each) => [text, ...about].every((word) => each.text.includes(word)));
        return { lines: found.slice(-limit), cut: found.length > limit };
      },
    });
    const digests = await eventually("both reports are published", async () => {
      const { body } = await ask("GET", api.getState.path, owner);
      const all = joined.servers.map((id) => body.state.servers[id].report?.watchedPaths[0].digest);
      return all.every(Boolean) ? all : null;
    });
    expect(new Set(digests).size).toBe(1);
  });

  it("resources': from dialogs, templates and XML, they reach the nodes", async () => {
    const ways: ((secret: string) => Promise<unknown>)[] = [
      (secret) => succeeds({ type: "resource.create", group: "Base", resource: resource("Sql", secret) }),
      (secret) =>
        succeeds({ type: "group.create", group: { name: "Crm", resources: [resource("Sql-2", secret)] } }),
      (secret) =>
        succeeds({ type: "application.add", group: "Base", resources: [resource("Sql-3", secret)] }),
      (secret) => edit({ type: "set-parameters", resource: "Log", parameters: { api_key: secret } }),
      ...[
        ["resources", "primitive", 'class="ocf" provider="shop" type="database"'],
        ["alerts", "alert", 'path="/usr/local/bin/page"'],
      ].map(([section, element, attributes]) => (secret: string) => {
        const pair = `<nvpair id="${element}-p" name="password" value="${inXml(secret)}"/>`;
        const set = `<instance_attributes id="${element}-a">${pair}</instance_attributes>`;
        const xml = `<${element} id="Own-${element}" ${attributes}>${set}</${element}>`;
        return edit({ type: "set-element", section, id: null, xml });
      }),
    ];
    for (const [index, way] of ways.entries()) {
      const secret = planted(`a resource's secret, way ${index}`);
      await way(secret);
      expect(isOnNodes(secret), `way ${index}`).toBe(true);
    }
    const { name: _, ...checked } = resource("Bad", planted("a secret that its agent rejects"), {
      wrong: "1",
    });
    await ofCluster("POST", "resource-validations", { ...checked, parameters: {} });
    const rejected = await operate({
      type: "resource.create",
      group: "Base",
      resource: { name: "Bad", ...checked },
    });
    expect(rejected.problem.detail.text).toBe(`cannot sign in with ${MASK}`);
    const dots = await operate({ type: "resource.create", group: "Base", resource: resource("Bad", MASK) });
    expect(dots.problem.code).toBe("resource.secret-missing");
    const set =
      '<instance_attributes id="copy-a"><nvpair id="copy-p" name="password"/></instance_attributes>';
    const xml = `<primitive id="Copy" class="ocf" provider="shop" type="database">${set}</primitive>`;
    const edits = [{ type: "set-element", section: "resources", id: null, xml }];
    const copied = await operate({ type: "configuration.change", expectedRevision: revision(), edits });
    expect(copied.problem.code).toBe("resource.secret-missing");
  });

  it("resources': they survive edits, a rename, Go Back, and export and import", async () => {
    const secret = planted("a changed secret");
    const { commands } = await edit({
      type: "set-parameters",
      resource: "Sql",
      parameters: { test_passwd: secret },
    });
    expect(commands).toEqual(Array(2).fill(expect.stringMatching(`update Sql .*test_passwd=.*${MASK}`)));
    const { properties } = await ofCluster("GET", "resources/Sql/properties");
    await edit({
      type: "set-parameters",
      resource: "Sql",
      parameters: { ...properties.parameters, port: "1" },
    });
    const { xml } = await ofCluster("GET", "configuration/resources/Base");
    await edit({ type: "set-element", section: "resources", id: "Base", xml });
    await edit({ type: "rename", id: "Sql", name: "Orders" });
    expect(isOnNodes(secret)).toBe(true);

    const exported = await ofCluster("GET", "definition-file");
    const before = { cib: nodes.cib(), revision: revision() };
    const remove = async () => {
      await succeeds({ type: "resource.delete", resource: "Orders" });
      expect(isOnNodes(secret)).toBe(false);
    };
    await remove();
    await succeeds({ type: "configuration.revert", expectedRevision: revision(), revision: before.revision });
    expect(nodes.cib()).toBe(before.cib);

    const importing = async (file: object, secrets = {}) => {
      const fileText = JSON.stringify(file);
      const { missingSecrets } = await ofCluster("POST", "import-previews", { fileText });
      const { state } = await operate({
        type: "definition.import",
        expectedRevision: revision(),
        fileText,
        secrets,
      });
      return [missingSecrets, state];
    };
    expect(await importing(exported)).toEqual([[], "succeeded"]);
    expect(isOnNodes(secret)).toBe(true);
    await remove();
    const missing = [{ resource: "Orders", parameter: "test_passwd" }];
    expect(await importing(exported)).toEqual([missing, "refused"]);
    expect(await importing(exported, { Orders: { test_passwd: secret } })).toEqual([missing, "succeeded"]);
    expect(isOnNodes(secret)).toBe(true);

    const inFile = planted("a secret in the file of an earlier release");
    const old = JSON.parse(JSON.stringify(exported), (_, each) =>
      each?.name === "test_passwd" ? { ...each, value: inFile } : each,
    );
    const { secretParameters } = old.definition;
    old.definition.secretParameters = {};
    const fileText = JSON.stringify(old);
    const preview = await ask("POST", `/api/v1/clusters/${clusterId}/import-previews`, owner, { fileText });
    expect(preview.body.code, "the other passwords have no value").toBe("import.secret-empty");
    old.definition.secretParameters = { ...secretParameters, Orders: undefined };
    expect(await importing(old)).toEqual([[], "succeeded"]);
    expect(isOnNodes(inFile)).toBe(true);
  });

  it("in logs: no filter confirms a guess, and no cut shows a part", async () => {
    const secret = planted("a logged secret", `Guess.${randomBytes(9).toString("hex")}`);
    await edit({ type: "set-parameters", resource: "Log", parameters: { api_key: secret } });
    const half = planted("half of a logged secret", secret.slice(0, 12));
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-384" });
    const key = planted("a logged key", String(privateKey.export({ type: "pkcs8", format: "pem" })));
    const cutInSecret = `${"x ".repeat(2000).slice(half.length)}${secret}`;
    nodeLog = [`login with ${secret} failed`, cutInSecret, "pass=1 ".repeat(571), ...key.trim().split("\n")];
    const count = async (query: string) => (await ofCluster("GET", `logs?node=alpha&${query}`)).lines.length;
    expect(await count("text=login with")).toBe(1);
    expect([await count("text=with G"), await count("text=with H"), await count("resource=Guess")]).toEqual([
      0, 0, 0,
    ]);
    for (const index of nodeLog.keys()) {
      const at = 100_000 + index;
      expect([await count(`limit=${index + 1}`), await count(`from=${at}&to=${at}`)]).toEqual([index + 1, 1]);
      await ofCluster("GET", `logs/export?from=${at}`);
    }
    const bundle = await fetch(`${tested.url}/api/v1/clusters/${clusterId}/support-bundle`, {
      headers: { cookie: owner },
    });
    for (const [name, bytes] of Object.entries(unzipSync(new Uint8Array(await bundle.arrayBuffer()))))
      told.add(`${name} of the support bundle`, Buffer.from(bytes));
  });

  it("those of a cluster that has ended", async () => {
    const parameters = { passwd: planted("a secret of a past cluster") };
    const made = applyEdit(triedDefinition(), { type: "set-parameters", resource: "Log", parameters });
    const past = await joinedCluster(tested, owner, {
      definition: { ...made, name: "Past" },
      hostPrefix: "past-",
    });
    await succeeds({ type: "cluster.release", clusterId: past.clusterId });
  });

  it("channels' and backups', and one in a refused request to every endpoint", async () => {
    const url = `http://127.0.0.1:${tested.agentPort}/${planted("a channel's address", randomUUID())}`;
    const channel = { ...webhookChannel(url, {}, planted("a signing secret", randomUUID())), enabled: false };
    const { body: created } = await ask("POST", api.createNotificationChannel.path, owner, channel);
    expect(created).toHaveProperty("id");
    await ask("PUT", `${api.createNotificationChannel.path}/${created.id}`, owner, channel);
    const place = { kind: "directory", path: await testFolder() };
    const plan = { enabled: false, time: "03:00", keep: 7, place };
    await ask("PUT", api.changeBackupPlan.path, owner, {
      ...plan,
      secrets: { passphrase: planted("a passphrase") },
    });
    await ofCluster("POST", "simulations", { change: { type: "nothing" } });
    const secret = planted("a secret in a refused request");
    for (const { method, path } of Object.values(api).filter((each) => each.method !== "get")) {
      const address = path.replace(/\{(\w+)\}/g, (_, name) => goodInAddress[`params.${name}`] ?? clusterId);
      const body = { unknown: true, password: secret, parameters: { passwd: secret } };
      expect((await ask(method.toUpperCase(), address, owner, body)).status, path).toBeGreaterThanOrEqual(
        400,
      );
    }
  });

  it("nor are they in any answer to an owner, any frame, any row, the log, or a file that is not their own", async () => {
    const canary = "a canary that must be found";
    search.plant("canary", canary);
    told.add("canary", Buffer.from(`xx${canary}`).toString("base64"));
    const answers = await everyAnswer(tested.url, owner);
    for (const { path, status } of answers) if (status === 200) succeeded.push(["GET", path]);
    const unsearched = (Object.keys(api) as EndpointName[]).filter(
      (name) => !succeeded.some(([method, address]) => isCallOf(api[name], method, address)),
    );
    expect.soft(unsearched.sort()).toEqual([...excusedEndpoints].sort());
    expect(answers.filter(({ status }) => status >= 500 && status !== 503)).toEqual([]);
    for (const { path, text } of answers) told.add(`answer of GET ${path}`, text);
    const socket = openLive(tested.url, { cookie: owner });
    const frames: string[] = [];
    socket.onAny((...frame) => frames.push(JSON.stringify(frame)));
    await eventually("a snapshot and a pulse", () => frames.length > 1);
    socket.close();
    told.add("frames", frames.join("\n"));
    const rows = await everyRow((statement) => tested.parts.database.prisma.$queryRawUnsafe(statement));
    for (const there of ["admin", "fencing.check", DEVICE]) expect(rows).toContain(there);
    told.add("the database, row by row", rows);
    expect(logged).toContain("console ready");
    told.add("the log", logged);
    expect(told.find(search)).toEqual(["canary: canary (base64)"]);
    const files = await findPlanted(tested.dataDir, search);
    expect(files.filter((each) => !ownFiles.test(each))).toEqual([]);
    expect(files.map((each) => each.split(":")[0])).toEqual(
      expect.arrayContaining(["session-key", "secrets-key", "audit-key"]),
    );
  });
});
