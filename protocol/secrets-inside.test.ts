import fc from "fast-check";
import { expect, it } from "vitest";
import { MASK } from "@/protocol/secret-name";
import { maskSecretsInside, replaceSecretsInside } from "@/protocol/secrets-inside";

it.each([
  ["-p 80:80 -e DB_PASSWORD=% -v /srv:/srv", "hunter2"],
  ["--env=PGPASSWORD=%", "/odd&one;"],
  ['-e DB_PASSWORD="%" -e TZ=UTC', 'two \\" words'],
  ['-e "API_TOKEN=%" --rm', "two words"],
  ["-e 'SECRET_KEY=%' --rm", "two words"],
  ["-e DATABASE_URL=postgres://shop:%@db/shop", "p@ss"],
  ["-e KEYCLOAK=https://admin:%@login.example", "hunter2"],
  ["https://example.org/health?token=%", "abcdef123"],
  ["--user shop --password % --verbose", "hunter2"],
  ["mysql --password=% -P3306", "hunter2"],
  ["mysql -h db -P3306 -uapp -p%", "hunter2"],
  ["--name mysql -e MYSQL_ROOT_PASSWORD=% -p3306:3306", "a&b"],
  ["-e DB_PASS=%", "123456"],
  ["-e DB_PASS=%", "/x9Ab+"],
  ["redis-server --requirepass %", "hunter2"],
  ["https://shop:%@example.org/", "ab/cd"],
  ["mysqldump -u shop -p% shop", "hunter2"],
  ["curl -H 'Authorization: Bearer %'", "abcdef123"],
  ['{"password": "%"}', "hunter2"],
  ["username=shop,password=%", "hunter2,vers=3"],
])("the secret in %s is hidden, and can be put back", (form, secret) => {
  const text = form.replace("%", () => secret);
  expect(maskSecretsInside(text)).toBe(form.replace("%", MASK));
  expect(replaceSecretsInside(maskSecretsInside(text), () => secret)).toBe(text);
});

it.each([
  "-e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/root",
  "--ssl-key=/etc/ssl/site.key",
  "--password-stdin registry.example",
  "token=5000 keyboard=de",
  "http://example.org:8080/a@b",
  "mkdir -p /srv/data",
])("%s has no secret", (text) => expect(maskSecretsInside(text)).toBe(text));

it("any text comes back whole when its secrets are put back", () => {
  const parts = [
    ..." \"'=:@/\\&-",
    "mysql ",
    "-p",
    "key",
    "PASSWORD=",
    "--token ",
    "db://u:",
    "Bearer ",
    "hunter2",
    "1",
  ];
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...parts), { maxLength: 14 }), (words) => {
      const secrets: string[] = [];
      const masked = replaceSecretsInside(words.join(""), (secret) => {
        secrets.push(secret);
        return MASK;
      });
      expect(replaceSecretsInside(masked, () => secrets.shift() ?? "")).toBe(words.join(""));
    }),
    { numRuns: 5000 },
  );
});
