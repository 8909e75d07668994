import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readIdentity } from "@/server/http/tls-files";
import { makeAuthority, makeServerCertificate } from "@/server/identity/certificates";
import { testFolder } from "@/server/start/testing/test-folders";

const authority = await makeAuthority();
const server = await makeServerCertificate(authority, ["127.0.0.1"]);
const [own, issuer] = [server.certificatePem.trim(), authority.certificatePem.trim()];
const chain = `${own}\n${issuer}\n`;
const all = `${chain}${server.keyPem}`;

async function read(contents: string | Buffer) {
  const file = join(await testFolder(), "all.pem");
  await writeFile(file, contents);
  return readIdentity(file, file);
}

it.each([
  ["the authority first", `${issuer}\n${own}\n${server.keyPem}`],
  ["no line ends between its parts", `${own}${issuer}${server.keyPem}`],
  ["UTF-16 and Windows line ends", Buffer.from(`\uFEFF${all.replaceAll("\n", "\r\n")}`, "utf16le")],
  ["a byte order mark", `\uFEFF${all}`],
  ["indented lines", all.replaceAll("\n", "\n  ")],
])("a PEM file with %s gives the whole chain, the server's certificate first", async (_, contents) => {
  expect((await read(contents)).cert).toBe(chain);
});

it("a chain that is only half written is refused", async () => {
  await expect(read(`${server.keyPem}\n${chain.slice(0, -100)}`)).rejects.toThrow("PEM format");
});
