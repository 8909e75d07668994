import { expect, it } from "vitest";
import { changesOf, editedText } from "@/features/cures/agent/edits";
import { programs } from "@/features/cures/agent/listen/programs";
import type { Program } from "@/features/cures/protocol";

function edit(program: Program, text: string, address: string | null = null) {
  const file = { path: "/etc/main.conf", text };
  const edits = programs[program].syntax.edits([file], 80, address);
  return { text: editedText(file, edits), changes: changesOf(edits) };
}

it.each<[Program, string, string]>([
  [
    "nginx",
    "server { listen 192.0.2.1:80 ssl; listen 192.0.2.1:8080; } # listen 192.0.2.2:80;",
    "server { listen 80 ssl; listen 192.0.2.1:8080; } # listen 192.0.2.2:80;",
  ],
  [
    "nginx",
    "listen 192.0.2.1;\nlisten [2001:db8::1]:80;\nlisten unix:/run/a;",
    "listen 80;\nlisten [::]:80;\nlisten unix:/run/a;",
  ],
  [
    "apache",
    "Listen 127.0.0.1:80\r\nListen 192.0.2.1:80\r\n<VirtualHost 192.0.2.1:80 192.0.2.1:8080>",
    "# Listen 127.0.0.1:80\r\nListen 80\r\n<VirtualHost *:80 192.0.2.1:8080>",
  ],
  ["tomcat", '<Connector port="80" address="192.0.2.1"/>', '<Connector port="80" />'],
  [
    "postgresql",
    "#listen_addresses = 'localhost'",
    "#listen_addresses = 'localhost'\nlisten_addresses = '*'\n",
  ],
  ["postgresql", "listen_addresses = 'localhost, 192.0.2.1' # ours", "listen_addresses = '*' # ours"],
  [
    "mysql",
    "[client]\nbind-address=192.0.2.1\n\n[mysqld]\nbind_address=192.0.2.1",
    "[client]\nbind-address=192.0.2.1\n\n[mysqld]\nbind-address = 0.0.0.0",
  ],
  ["redis", "bind 127.0.0.1 -::1\nrequirepass x", "bind * -::*\nrequirepass x"],
  ["redis", "bind 127.0.0.1 ::1\nrequirepass x", "bind 0.0.0.0 ::\nrequirepass x"],
  ["postfix", "inet_interfaces = localhost", "inet_interfaces = all"],
])("%s is opened: %j", (program, before, after) => {
  const addresses = (text: string) => programs[program].syntax.addresses([{ path: "", text }], 80);
  expect(addresses(before)).not.toContain("*");
  expect(edit(program, before).text).toBe(after);
  expect(addresses(after)).toContain("*");
});

it.each<[Program, string, string]>([
  ["nginx", "listen 192.0.2.1:80; listen 80;", "several addresses"],
  ["apache", "Listen 192.0.2.1:80\n<VirtualHost *:80>\n<VirtualHost 192.0.2.1:80>", "several addresses"],
  ["redis", 'bind 127.0.0.1\n# requirepass x\nrequirepass ""', "no password"],
])("%s is not opened: %j", (program, text, refusal) => expect(() => edit(program, text)).toThrow(refusal));

it("a site for local clients stays local", () => {
  expect(edit("nginx", "listen 127.0.0.1:80;").changes).toEqual([]);
});

it("Tomcat's plain connector moves to the address, and the difference shows no password", () => {
  const text =
    '<!-- <Connector port="80"/>\n-->\n<Connector port="8443" SSLEnabled="true"/><Connector port="8080" secret="x"/>';
  expect(edit("tomcat", text, "192.0.2.9").changes).toEqual([
    { file: "/etc/main.conf", line: 3, before: 'port="8080"', after: 'address="192.0.2.9" port="80"' },
  ]);
});
