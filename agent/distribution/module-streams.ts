import { enableDnfStream, readDnfVersions } from "@/agent/distribution/dnf";
import { readFamily } from "@/agent/distribution/family";
import { choicesFor } from "@/agent/distribution/package-names";
import { readRpmVersions } from "@/agent/distribution/rpm";

/** `version` has as many parts as the names of the streams: 15, or 10.11. */
type Wanted = { version: string; orNewer: boolean };

const compare = (one: string, other: string) => one.localeCompare(other, "en", { numeric: true });

/** The newest stream among these versions of a package that is as wanted. */
export const chooseStream = (versions: readonly string[], { version, orNewer }: Wanted): string | undefined =>
  versions
    .map((each) => each.split(".", version.split(".").length).join("."))
    .filter((stream) => stream === version || (orNewer && compare(stream, version) > 0))
    .sort(compare)
    .at(-1);

/** On EL, enables a stream of `module` if the package's default version is not as wanted. false: no source has such a version. */
export async function offerVersion(protocolName: string, module: string, wanted: Wanted): Promise<boolean> {
  if ((await readFamily()) !== "el") return true;
  const [[name]] = choicesFor("el", protocolName);
  // With another stream, the next update would replace an installed major version.
  if ((await readRpmVersions([name])).has(name)) return true;
  if (chooseStream(await readDnfVersions(name, "active"), wanted)) return true;
  const stream = chooseStream(await readDnfVersions(name, "all"), wanted);
  if (stream) await enableDnfStream(module, stream);
  return stream !== undefined;
}
