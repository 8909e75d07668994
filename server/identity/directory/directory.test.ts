import { randomBytes, randomUUID } from "node:crypto";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { slapdRuns } from "@/lab/slapd";
import { BASE, LabLdapServer, SEARCH_ACCOUNT } from "@/lab/stand/ldap-server";
import { totpOf } from "@/lab/stand/totp";
import { backUpTo, restoreFrom } from "@/server/backup/testing/back-up-and-restore";
import { Connection } from "@/server/identity/directory/connection";
import { consoleWithDirectory, SECRET } from "@/server/identity/directory/testing/console-with-directory";
import { testConsole } from "@/server/identity/testing/console-with-people";
import { testFolder } from "@/server/start/testing/test-folders";
import { eventually, PASSWORD } from "@/server/testing/console-under-test";

describe.skipIf(!slapdRuns())("a console with a directory", { timeout: 120_000 }, () => {
  const { scene, logged, put, save, post, signIn, who, member, tokenOf, lastAudited, passMinute } =
    consoleWithDirectory(LabLdapServer.start);
  const { call, asOwner, read, disable, setRights } = scene;
  const test = async (changes: object) =>
    (await asOwner("POST", "directory/tests", { ...scene.ldap.settings(), ...changes })).body;
  const check = async () => (await asOwner("POST", "directory/checks")).body.lastCheck;

  describe("settings", () => {
    it("Test shows nested groups and the highest roles, and saves nothing", async () => {
      const { ldap, clusterId } = scene;
      const dn = await ldap.addPerson("tess", SECRET);
      const inner = await ldap.addGroup("inner", [dn, `cn=outer,${BASE}`]);
      const outer = await ldap.addGroup("outer", [inner]);
      await ldap.add(`cn=unix,${BASE}`, { objectClass: "posixGroup", gidNumber: "7", memberUid: "tess" });
      const groups = [
        { group: "OUTER", clusterId: null, role: "operator" },
        { group: "unix", clusterId: null, role: "viewer" },
        { group: "CN=Outer, DC=example, DC=org", clusterId, role: "administrator" },
      ];
      const { person, servers } = await test({ groups, name: "tess" });
      expect(servers).toEqual([{ server: ldap.addresses.ldaps, problem: null }]);
      expect(person.rights).toEqual({ console: "operator", clusters: { [clusterId]: "administrator" } });
      expect(person.groups).toHaveLength(3);
      expect(person.groups).toContainEqual({ dn: inner, mapped: false });
      expect(person.groups).toContainEqual({ dn: outer, mapped: true });
      expect((await read("directory")).settings).toBeNull();
    });

    it("Test and Save name the cause of a failure", async () => {
      const { addresses } = scene.ldap;
      const other = await LabLdapServer.start("127.0.0.2");
      onTestFinished(() => other.close());
      const startTls = { security: "starttls", servers: [addresses.starttls] };
      const causes: [object, string][] = [
        [{ authority: "" }, "certificate-untrusted"],
        [{ ...startTls, authority: other.authority }, "certificate-untrusted"],
        [{ authority: other.authority, servers: [other.addresses.ldaps] }, "certificate-other-name"],
        [
          { ...startTls, authority: other.authority, servers: [other.addresses.starttls] },
          "certificate-other-name",
        ],
        [{ servers: [addresses.starttls] }, "no-tls"],
        [{ security: "starttls" }, "no-tls"],
        [{ password: "wrong" }, "search-account-wrong"],
        [{ searchAccount: "no DN" }, "search-account-wrong"],
        [{ base: `ou=none,${BASE}` }, "base-not-found"],
        [{ base: "example.org" }, "base-not-found"],
        [{ kind: "active-directory", base: SEARCH_ACCOUNT.dn }, "no-id"],
        [{ groups: [{ group: "*", clusterId: null, role: "owner" }] }, "group-not-found"],
        [{ groups: [{ group: SEARCH_ACCOUNT.dn, clusterId: null, role: "owner" }] }, "group-not-found"],
      ];
      for (const [changes, cause] of causes) {
        const { servers, problem } = await test(changes);
        const saved = await put(changes);
        const codes = [(servers[0].problem ?? problem)?.code, saved.body.code];
        expect(codes, JSON.stringify(changes)).toEqual([`directory.${cause}`, `directory.${cause}`]);
      }
      expect((await test({ name: "nobody" })).problem.code).toBe("directory.person-not-found");
      expect((await test({ authority: "MIIB" })).code).toBe("directory.bad-authority");
    });

    it("connects to no host that the settings do not allow", async () => {
      const { servers } = await test({
        servers: [scene.ldap.addresses.ldaps.replace("127.0.0.1", "localhost")],
      });
      expect(servers[0].problem.code).toBe("directory.host-not-allowed");
    });

    it("a group's name must be unique, and a namesake that appears later gets no role", async () => {
      const { group } = await member("owner");
      const [cn = ""] = group.slice(3).split(",");
      const intruder = await scene.ldap.addPerson("ivy", SECRET);
      await scene.ldap.add(`cn=${cn},${intruder}`, { objectClass: "groupOfNames", member: intruder });
      expect((await signIn("ivy")).status).toBe(403);
      const { problem } = await test({ groups: [{ group: cn, clusterId: null, role: "owner" }] });
      expect(problem.code).toBe("directory.ambiguous");
    });

    it("the stored password goes only where it was saved for", async () => {
      await save([]);
      const { addresses, authority } = scene.ldap;
      await save([], {
        password: undefined,
        shortDomain: "CORP",
        authority: ` ${authority.replaceAll("\n", "\r\n")}`,
      });
      for (const changes of [
        { servers: [addresses.ldaps, addresses.starttls] },
        { security: "starttls" },
        { authority: "" },
        { searchAccount: `cn=other,${BASE}` },
      ])
        expect((await test({ ...changes, password: undefined })).code).toBe("directory.password-needed");
    });

    it("refuses an owner of one cluster, an unknown cluster and a URL as server", async () => {
      const row = { group: "outer", clusterId: scene.clusterId, role: "owner" };
      expect((await put({ groups: [row] })).body.detail.fields).toEqual({
        "groups.0.role": "value.not-a-choice",
      });
      const unknown = { ...row, clusterId: randomUUID(), role: "viewer" };
      expect((await put({ groups: [unknown] })).body.code).toBe("cluster.unknown");
      for (const server of ["ldap://127.0.0.1", "127.0.0.1:65536"])
        expect((await put({ servers: [server] })).body.detail.fields).toEqual({
          "servers.0": "directory.server-invalid",
        });
    });
  });

  describe("sign-in", () => {
    it("takes name, DOMAIN\\name and name@domain as one person, also with StartTLS", async () => {
      const { name, group, id } = await member();
      const servers = [scene.ldap.addresses.starttls];
      await save([{ group, clusterId: null, role: "operator" }], { security: "starttls", servers });
      for (const typed of [name, `EXAMPLE\\${name}`, `${name.toUpperCase()}@Example.org`])
        expect(await who((await signIn(typed)).cookie)).toMatchObject({
          user: { id, name: `${name}@example.org` },
          rights: { console: "operator" },
          directory: true,
        });
      expect(await lastAudited("session.sign-in")).toMatchObject({
        user: `${name}@example.org`,
        outcome: "succeeded",
      });
    });

    it("answers a wrong or empty password, another domain and filter syntax like a wrong local password", async () => {
      const { name } = await member();
      const refusal = await signIn("admin", "not the password");
      const tries = [
        [name, "wrong"],
        [name, ""],
        [name, "\0"],
        [`OTHER\\${name}`, SECRET],
        [`${name}@other.org`, SECRET],
        [`${name}*`, SECRET],
        [`${name})(uid=*`, SECRET],
        ["", SECRET],
      ] as const;
      for (const [typed, password] of tries)
        expect(await signIn(typed, password), typed).toEqual({
          ...refusal,
          headers: expect.any(Headers),
          cookie: "",
        });
    });

    it("refuses a person without a mapped group, and creates no user", async () => {
      await member();
      await scene.ldap.addPerson("nora", SECRET);
      expect((await signIn("nora", "wrong")).status).toBe(401);
      expect(await signIn("nora")).toMatchObject({
        status: 403,
        body: { code: "directory.refused-no-group" },
      });
      expect(await lastAudited("session.sign-in")).toMatchObject({ problem: "directory.refused-no-group" });
      expect(JSON.stringify(await read("people"))).not.toContain("nora");
    });

    it("never takes over a local person of the same name", async () => {
      const { cookie } = await member("viewer", "admin");
      expect(await who(cookie)).toMatchObject({
        user: { name: "admin@example.org" },
        rights: { console: "viewer" },
      });
      expect((await signIn("admin")).status).toBe(401);
      expect((await who((await signIn("admin", PASSWORD)).cookie)).rights.console).toBe("owner");
    });

    it("follows a renamed entry and a renamed group, and takes a new entry with an old name for a new person", async () => {
      const { name, dn, group, id } = await member();
      const [renamed, newGroup] = [`uid=renamed,${BASE}`, `cn=renamed,${BASE}`];
      await scene.ldap.rename(dn, renamed);
      await scene.ldap.rename(group, newGroup);
      await scene.ldap.replace(newGroup, { member: [renamed, await scene.ldap.addPerson(name, SECRET)] });
      expect((await who((await signIn("renamed")).cookie)).user.id).toBe(id);
      expect((await who((await signIn(name)).cookie)).user.name).toBe(`${name}~2@example.org`);
    });

    it("counts guesses at all spellings of a name together", async () => {
      const { name } = await member();
      for (let i = 0; i < 10; i++) await signIn(i % 2 ? name : `example\\${name}`, "wrong", "198.51.100.1");
      expect((await signIn(`${name}@example.org`, SECRET, "198.51.100.1")).status).toBe(429);
    });

    it("confirms and sets up a second factor with the directory's password only, then asks for a code", async () => {
      const { name, cookie } = await member();
      const confirm = async (password: string) =>
        (await call(cookie, "POST", "session/confirmations", { password })).status;
      expect([await confirm("wrong"), await confirm(SECRET)]).toEqual([422, 200]);
      expect((await post("two-factor/enable", { password: "wrong" }, cookie)).status).toBe(400);
      const { body } = await post("two-factor/enable", { password: SECRET }, cookie);
      await post("two-factor/verify-totp", { code: totpOf(body.totpURI) }, cookie);
      const half = await signIn(name);
      expect([half.body, await who(half.cookie)]).toEqual([{ twoFactorRedirect: true }, null]);
      const whole = await post("two-factor/verify-backup-code", { code: body.backupCodes[0] }, half.cookie);
      expect((await who(whole.cookie)).secondFactor).toBe(true);
      expect((await post("two-factor/disable", { password: "wrong" }, whole.cookie)).status).toBe(400);
      // Removed between password and code.
      const late = await signIn(name);
      await save([]);
      expect(
        (await post("two-factor/verify-backup-code", { code: body.backupCodes[1] }, late.cookie)).status,
      ).toBe(401);
    });

    it("uses the next server while the first is down", async () => {
      const { name, group } = await member();
      const second = await LabLdapServer.start();
      await second.close();
      const servers = [second.addresses.ldaps, scene.ldap.addresses.ldaps];
      await save([{ group, clusterId: null, role: "viewer" }], { servers });
      expect((await signIn(name)).status).toBe(200);
    });

    it("reads Active Directory's attributes: principal names, primary and security groups, disabled accounts", async () => {
      const { ldap } = scene;
      const sid = (rid: number) =>
        Buffer.from([1, 2, 0, 0, 0, 0, 0, 5, 21, 0, 0, 0, rid % 256, rid >> 8, 0, 0]);
      const dn = await ldap.addPerson("win", SECRET, {
        objectGUID: Buffer.from("efbbbf002a28295c0102030405060708", "hex"),
        objectSid: sid(1105),
        primaryGroupID: "513",
        sAMAccountName: "W.Smith",
        sAMAccountType: "805306368",
        userPrincipalName: "win@mail.example",
        userAccountControl: "512",
        accountExpires: "9223372036854775807",
      });
      const addGroup = (cn: string, groupType: string, more: object) =>
        ldap.add(`cn=${cn},${BASE}`, {
          objectClass: ["group", "extensibleObject"],
          objectGUID: randomBytes(16),
          groupType,
          ...more,
        });
      await addGroup("Domain Users", "-2147483646", { objectSid: sid(513) });
      await addGroup("Staff", "-2147483644", { member: `cn=Domain Users,${BASE}` });
      await addGroup("Newsletter", "2", { member: dn });
      await addGroup("Admins", "-2147483646", { member: `cn=Newsletter,${BASE}` });
      await save(
        [
          { group: "Staff", clusterId: null, role: "viewer" },
          { group: "Admins", clusterId: null, role: "owner" },
        ],
        { kind: "active-directory", shortDomain: "CORP" },
      );
      for (const typed of ["w.smith", "corp\\w.smith", "w.smith@example.org", "win@mail.example"])
        expect((await who((await signIn(typed)).cookie)).rights.console).toBe("viewer");
      const endings: Record<string, string[]>[] = [
        { userAccountControl: ["514"] },
        { userAccountControl: [] },
        { accountExpires: ["132000000000000000"] },
      ];
      for (const ending of endings) {
        await ldap.replace(dn, { userAccountControl: "512", accountExpires: "0" });
        const { cookie } = await signIn("w.smith");
        await check();
        expect(await who(cookie)).not.toBeNull();
        await ldap.replace(dn, ending);
        await check();
        expect([await who(cookie), (await signIn("w.smith")).status]).toEqual([null, 401]);
      }
    });
  });

  describe("people", () => {
    it.each(["removed", "disabled", "no-group"])(
      "%s: sessions, tokens and role end at the next check",
      async (cause) => {
        const { name, dn, group, cookie, id } = await member();
        const token = await tokenOf(cookie);
        if (cause === "removed") await scene.ldap.remove(dn);
        else if (cause === "disabled")
          await scene.ldap.replace(dn, { pwdAccountLockedTime: "000001010000Z" });
        else await scene.ldap.replace(group, { member: SEARCH_ACCOUNT.dn });
        passMinute();
        await eventually(
          "the audit has it",
          async () => (await lastAudited("directory.revoke"))?.subject === `${name}@example.org`,
        );
        expect([await who(cookie), await who(token)]).toEqual([null, null]);
        expect(await read("people")).toContainEqual(
          expect.objectContaining({
            id,
            rights: { console: null, clusters: {} },
            directory: { dn, refusal: cause },
          }),
        );
      },
    );

    it("a changed role applies to open sessions, and a person who returns does not get old sessions back", async () => {
      const { name, group, cookie } = await member("owner");
      const rows = [{ group, clusterId: scene.clusterId, role: "viewer" as const }];
      await save(rows);
      expect((await who(cookie)).rights).toEqual({
        console: null,
        clusters: { [scene.clusterId]: "viewer" },
      });
      await save([]);
      await save(rows);
      expect([(await signIn(name)).status, await who(cookie)]).toEqual([200, null]);
    });

    it("Test names the people who would lose a role with other settings, and takes nothing from them", async () => {
      const { name, group, cookie } = await member();
      const token = await tokenOf(cookie);
      const losingAs = async (role: string, clusterId: string | null = null) =>
        (await test({ groups: [{ group, clusterId, role }] })).losing;
      expect(await losingAs("administrator")).toEqual([]);
      expect(await losingAs("viewer")).toEqual([`${name}@example.org`]);
      expect(await losingAs("operator", scene.clusterId)).toEqual([`${name}@example.org`]);
      expect((await test({ groups: [] })).losing).toEqual([`${name}@example.org`]);
      const onlyTheGroup = { base: group, groups: [{ group, clusterId: null, role: "operator" }] };
      expect((await test(onlyTheGroup)).losing).toEqual([`${name}@example.org`]);
      for (const as of [cookie, token]) expect(await who(as)).not.toBeNull();
    });

    it("a directory that is down or refuses the search account removes nobody, and local people sign in", async () => {
      const { name, cookie } = await member();
      const token = await tokenOf(cookie);
      await scene.ldap.replace(SEARCH_ACCOUNT.dn, { userPassword: "changed" });
      expect((await check()).problem.code).toBe("directory.search-account-wrong");
      await scene.ldap.replace(SEARCH_ACCOUNT.dn, { userPassword: SEARCH_ACCOUNT.password });
      await scene.ldap.halt();
      expect((await check()).problem.code).toBe("directory.unreachable");
      for (const as of [cookie, token]) expect(await who(as)).not.toBeNull();
      const refused = await signIn(name);
      expect([refused.status, refused.body.code]).toEqual([503, "directory.unavailable"]);
      expect(JSON.stringify(refused.body)).not.toContain("127.0.0.1");
      expect((await signIn("admin", PASSWORD)).status).toBe(200);
    });

    it("a lost connection is not replaced by an anonymous one", async () => {
      const connection = await Connection.open(scene.ldap.addresses.ldaps, scene.ldap.settings(), []);
      onTestFinished(() => connection.close());
      expect(await connection.bind(SEARCH_ACCOUNT.dn, SEARCH_ACCOUNT.password)).toBeNull();
      await scene.ldap.halt();
      await scene.ldap.resume();
      await expect(connection.search(BASE, {})).rejects.toThrow("does not answer");
    });

    it("password and role cannot be changed in the console, but an owner can disable the person", async () => {
      const { name, id, cookie } = await member();
      const change = { current: SECRET, password: "another sturdy phrase 9" };
      for (const { body } of [
        await setRights(id, { console: "owner", clusters: {} }),
        await asOwner("POST", `people/${id}/password-links`),
        await call(cookie, "PUT", "session/password", change),
      ])
        expect(body.code).toBe("directory.managed-there");
      await disable(id);
      expect([await who(cookie), (await signIn(name)).status]).toEqual([null, 401]);
    });

    it("the last local owner stays, although the directory has owners", async () => {
      await member("owner");
      const { id } = (await who(scene.owner)).user;
      const { body } = await disable(id);
      expect(body.code).toBe("person.last-local-owner");
    });

    it("removing the directory ends the access of its people", async () => {
      const { name, cookie } = await member();
      await asOwner("DELETE", "directory");
      expect([await who(cookie), (await signIn(name)).status]).toEqual([null, 401]);
    });
  });

  it("passwords are in no answer, log or audit entry, and the stored one works after a restore", async () => {
    const { name } = await member();
    const row = await scene.prisma.directory.findFirstOrThrow();
    const answers = [
      await asOwner("GET", "directory"),
      await asOwner("GET", "audit?limit=200"),
      await test({}),
    ];
    const everything = `${JSON.stringify([answers, row.settings, logged])}${Buffer.from(row.password)}`;
    expect(everything).toContain("directory.change");
    for (const secret of [SECRET, SEARCH_ACCOUNT.password]) expect(everything).not.toContain(secret);

    const folder = await testFolder();
    const [file, data] = [join(folder, "backup"), join(folder, "data")];
    await backUpTo(file, scene.tested.dataDir);
    await restoreFrom(file, data);
    const restored = await testConsole({ UNDERSTUDY_DATA: data });
    expect(await restored.signIn(SECRET, name)).toContain("session_token");
  });
});
