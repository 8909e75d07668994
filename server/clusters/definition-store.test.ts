import { randomBytes, randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { writeConfiguration } from "@/compiler/cib-model/write";
import { compile } from "@/compiler/compile";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { withoutSecrets } from "@/compiler/secret-values";
import { everyRow } from "@/lab/stand/every-row";
import type { Definition } from "@/protocol/definition";
import { DefinitionStore } from "@/server/clusters/definition-store";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import type { Database } from "@/server/database/database";
import { openDatabaseUnderTest } from "@/server/testing/database-under-test";

const SECRET = "s3cret-of-the-test";
const definition = { ...sampleDefinition, secretParameters: { Power: ["password"] } };
const secrets = { Power: { password: SECRET } };
const change = { definition, author: "root", reason: "test", creationOperationId: null };

describe("the store of definitions", () => {
  let opened: Awaited<ReturnType<typeof openDatabaseUnderTest>>;
  let database: Database;
  let store: DefinitionStore;
  const id = randomUUID();
  beforeAll(async () => {
    opened = await openDatabaseUnderTest(definition.nodes);
    database = opened.database;
    store = new DefinitionStore(database, randomBytes(32));
  }, 60_000);
  afterAll(() => opened?.close());
  const save = (clusterId: string, definition: Definition, expectedRevision: number | null = null) =>
    store.save(clusterId, { ...change, definition, expectedRevision });

  it("gives back what was stored, and its secrets only on their own way", async () => {
    await store.save(id, { ...change, secrets, expectedRevision: null });
    const stored = {
      id,
      revision: 1,
      definition,
      creationOperationId: null,
      approval: false,
      emergencies: [],
    };
    expect(await store.all()).toEqual([stored]);
    expect(await store.secrets(id)).toEqual(secrets);
    const { prisma } = database;
    const rows = JSON.stringify([
      await prisma.definitionRevision.findMany(),
      await prisma.fenceDevice.findMany(),
    ]);
    expect(rows).not.toContain(SECRET);
  });

  it("refuses a change made for an older revision, and keeps secrets that a change does not name", async () => {
    await store.save(id, { ...change, expectedRevision: 1 });
    await expect(store.save(id, { ...change, expectedRevision: 1 })).rejects.toMatchObject({
      problem: { code: "definition.changed" },
    });
    expect(await store.secrets(id)).toEqual(secrets);
    expect((await store.all())[0]?.revision).toBe(2);
  });

  it("stores what a field was emptied of", async () => {
    const described = (description: string) =>
      applyEdits(definition, [{ type: "describe", id: "Web", description }]);
    await save(id, described("our shop"), 2);
    await save(id, described(""), 3);
    expect(JSON.stringify(await store.all())).not.toContain("our shop");
  });

  it("refuses a second cluster of the same name", async () => {
    await expect(store.save(randomUUID(), { ...change, expectedRevision: null })).rejects.toMatchObject({
      problem: { code: "cluster.name-taken" },
    });
  });

  it("keeps the secrets of what is no fence device by itself, and those of old in clear apart", async () => {
    await store.remove(id);
    const [first, second] = [randomUUID(), randomUUID()];
    const within = `<clone id="C"><primitive id="F" class="stonith" type="fence_ipmilan">
      <instance_attributes id="a"><nvpair id="p" name="passwd" value="${SECRET}"/></instance_attributes>
      </primitive></clone>`;
    const cloned = applyEdits(sampleDefinition, [
      { type: "set-element", section: "resources", id: null, xml: within },
    ]);
    const own = { ...change, definition: cloned, expectedRevision: null };
    await store.save(first, own);
    expect(await store.secrets(first)).toMatchObject({ F: { passwd: SECRET } });
    expect(JSON.stringify(await database.prisma.definitionRevision.findMany())).not.toContain(SECRET);
    await store.remove(first);
    const taken = withoutSecrets(own.definition);
    await store.save(second, { ...own, ...taken });
    expect(await store.secrets(second)).toMatchObject(taken.secrets);
    await store.remove(second);
  });

  it("seals at a start what a version before this one stored in clear, and looks at nothing twice", async () => {
    const { prisma } = database;
    const id = randomUUID();
    const inClear = structuredClone(sampleDefinition);
    const power = inClear.configuration.resources?.find((each) => "id" in each && each.id === "Power");
    Object.assign(power ?? {}, {
      instanceAttributes: [{ id: "a", pairs: [{ id: "p", name: "password", value: SECRET }] }],
    });
    await save(id, sampleDefinition);
    await save(id, sampleDefinition, 1);
    const definition = JSON.parse(JSON.stringify(inClear));
    await prisma.definitionRevision.updateMany({ data: { definition, secrets: null } });
    expect(JSON.stringify(await prisma.definitionRevision.findMany())).toContain(SECRET);
    // Those of clusters that have ended are among them.
    expect(await store.sealOld()).toBe(await prisma.definitionRevision.count());
    expect(JSON.stringify(await prisma.definitionRevision.findMany())).not.toContain(SECRET);
    expect(await store.secrets(id)).toMatchObject({ Power: { password: SECRET } });
    expect(await store.sealOld()).toBe(0);
    await store.remove(id);
  });

  it("seals the passwords of resources that an earlier release stored, and compiles to the same text", async () => {
    const { prisma } = database;
    const id = randomUUID();
    const withPassword = (value: string) =>
      applyEdits(sampleDefinition, [
        { type: "set-parameters", resource: "Address", parameters: { test_passwd: value } },
      ]);
    const [older, newer] = [withPassword(`${SECRET}-1`), withPassword(`${SECRET}-2`)];
    for (const [index, old] of [older, newer].entries()) {
      await save(id, sampleDefinition, index || null);
      await prisma.definitionRevision.updateMany({
        where: { clusterId: id, revision: index + 1 },
        data: { definition: JSON.parse(JSON.stringify(old)), secretsApart: true, secrets: null },
      });
    }
    await prisma.resource.updateMany({ data: { parameters: { test_passwd: `${SECRET}-2` } } });
    expect(await store.sealOld()).toBe(2);
    await prisma.definitionRevision.updateMany({
      where: { clusterId: id, revision: 2 },
      data: { secrets: null },
    });
    const withOtherKey = new DefinitionStore(database, Buffer.alloc(32));
    const unreadable: string[] = [];
    expect(await withOtherKey.sealOld((cluster) => unreadable.push(cluster))).toBe(0);
    expect(unreadable).toEqual([id]);
    await store.sealOld();
    expect(await everyRow((statement) => prisma.$queryRawUnsafe(statement))).not.toContain(SECRET);
    const { configuration } = compile(await store.revision(id, 2), await store.secrets(id));
    expect(configuration).toBe(writeConfiguration(newer.configuration));
    expect(await store.revisionSecrets(id, 1)).toEqual({ Address: { test_passwd: `${SECRET}-1` } });
    await store.remove(id);
    expect(await store.revisionSecrets(id, 1)).toEqual({});
  });

  it("seals a secret that an earlier release stored inside a value, and keeps those that it had sealed", async () => {
    const { prisma } = database;
    const id = randomUUID();
    const withUrl = (password: string) =>
      applyEdits(sampleDefinition, [
        {
          type: "set-parameters",
          resource: "Address",
          parameters: { test_passwd: `${SECRET}-1`, url: `db://shop:${password}@db` },
        },
      ]);
    const { definition } = await save(id, withUrl(""));
    const old = JSON.parse(JSON.stringify(definition).replace("shop:@", `shop:${SECRET}-2@`));
    await prisma.definitionRevision.updateMany({
      where: { clusterId: id },
      data: { definition: old, isSealedInside: false },
    });
    expect(await store.sealOld()).toBe(1);
    expect(await everyRow((statement) => prisma.$queryRawUnsafe(statement))).not.toContain(SECRET);
    for (const secrets of [await store.secrets(id), await store.revisionSecrets(id, 1)])
      expect(compile(await store.revision(id, 1), secrets).configuration).toBe(
        writeConfiguration(withUrl(`${SECRET}-2`).configuration),
      );
    await store.remove(id);
  });

  it("knows after an upgrade which server was off at its eviction (L5)", async () => {
    const { prisma } = database;
    const id = randomUUID();
    await save(id, sampleDefinition);
    const eviction = {
      type: "node.evict",
      clusterId: id,
      requestedBy: "root",
      requestedAt: new Date(),
      startedAt: new Date(),
      request: {},
      state: "succeeded",
    } as const;
    await prisma.operation.createMany({
      data: [
        { ...eviction, id: randomUUID(), subject: "alpha", steps: [{ finding: null }] },
        {
          ...eviction,
          id: randomUUID(),
          subject: "beta",
          steps: [{ finding: { code: "application.cleaned-later", params: {} } }],
        },
      ],
    });
    const migration = await readFile("prisma/migrations/20270109210000_departures/migration.sql", "utf8");
    await prisma.$executeRawUnsafe(migration.slice(migration.indexOf("INSERT")));
    expect(await prisma.departure.findMany()).toMatchObject([
      { serverId: sampleDefinition.nodes[1]?.serverId, clusterName: sampleDefinition.name },
    ]);
    await store.remove(id);
  });
});
