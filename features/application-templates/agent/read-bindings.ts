import { readFile } from "node:fs/promises";
import { readOsRelease } from "@/agent/host/system";
import type { Executor } from "@/agent/tasks/task-context";
import type { Binding } from "@/features/application-templates/protocol";
import { bindingFiles } from "@/features/application-templates/templates/apache-and-tomcat";
import { systemOf } from "@/features/application-templates/templates/system";

/** A server that is not installed has no bindings. */
const read = (file: string): Promise<string> => readFile(file, "utf8").catch(() => "");

export const readBindings: Executor<"application.read-bindings"> = async () => {
  const { apache, tomcat } = bindingFiles(systemOf(await readOsRelease()));
  const found = [...apacheBindings(await read(apache)), ...tomcatBindings(await read(tomcat))];
  return { bindings: found.filter(({ port }) => port >= 1 && port <= 65_535) };
};

export const apacheBindings = (configuration: string): Binding[] =>
  [...configuration.matchAll(/^\s*Listen[ \t]+"?(?:\[?([^\s\]]+)\]?:)?(\d+)"?(?=\s|$)/gim)].map(
    ([, address = "*", port]) => ({ server: "apache", address, port: Number(port) }),
  );

export const tomcatBindings = (configuration: string): Binding[] =>
  (configuration.replaceAll(/<!--.*?-->/gs, "").match(/<Connector\s[^>]*/g) ?? []).map((element) => ({
    server: "tomcat",
    address: /\saddress\s*=\s*["']([^"']+)/.exec(element)?.[1] ?? "*",
    port: Number(/\sport\s*=\s*["'](\d+)/.exec(element)?.[1]),
  }));
