import { expect, it } from "vitest";
import { apacheBindings, tomcatBindings } from "@/features/application-templates/agent/read-bindings";

it.each([
  ["Listen 80", "*"],
  ["\ufeff# Listen 81\r\n\tlisten 192.0.2.5:80 http\r\n", "192.0.2.5"],
  ['Listen "[2001:db8::5]:80"\n', "2001:db8::5"],
])("Apache with %j listens at %s", (text, address) => {
  expect(apacheBindings(text)).toEqual([{ server: "apache", address, port: 80 }]);
});

it("Tomcat listens where its connectors say, except those in comments", () => {
  const text = `<!--\n<Connector port="8443"/>\n-->\n<Connector redirectPort="8443"\n port='80' address="192.0.2.6"/><Connector port="8009"/>`;
  expect(tomcatBindings(text)).toEqual([
    { server: "tomcat", address: "192.0.2.6", port: 80 },
    { server: "tomcat", address: "*", port: 8009 },
  ]);
});
