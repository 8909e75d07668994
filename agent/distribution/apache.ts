import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { apacheLayouts } from "@/protocol/layouts";

const { debian, el, suse } = apacheLayouts;
const DEBIAN_PID_FILE = "/run/apache2/apache2.pid";

/** In the order in which ocf:heartbeat:apache looks. */
const usualConfiguration = (): string =>
  [suse.configuration, debian.configuration].find(existsSync) ?? el.configuration;

/** The program that checks a configuration. EL's apachectl refuses to pass a file on. */
export const apacheChecker = (): string => (existsSync(el.configuration) ? "httpd" : "apachectl");

/** The PID file of a resource of ocf:heartbeat:apache. */
export async function apachePidFile(resource: string, configuration = usualConfiguration()): Promise<string> {
  const text = await readFile(configuration, "utf8").catch(() => "");
  const [file, root = "/"] = ["PidFile", "ServerRoot"].map(
    (name) => new RegExp(String.raw`^\s*${name}\s+"?([^"\s]+)"?\s*$`, "im").exec(text)?.[1],
  );
  if (file) return file.startsWith("$") ? DEBIAN_PID_FILE : resolve(root, file);
  // EL and SUSE name none, so the resource agent makes one up.
  return existsSync(debian.configuration) ? DEBIAN_PID_FILE : `/run/httpd-${resource}.pid`;
}
