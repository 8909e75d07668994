import { createHash } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { MissingPacker } from "@/agent/package/formats/run-packer";
import { makePackage } from "@/agent/package/make-package";
import { writeAtomically } from "@/agent/write-atomically";
import type { AgentBuild } from "@/protocol/agent-package";

const sha256 = (content: Buffer) => createHash("sha256").update(content).digest("hex");
const measure = (content: Buffer) => ({ packageDigest: sha256(content), packageBytes: content.length });

/** Makes OUT/understudy-agent.deb, the .rpm if rpmbuild is installed, and last the .json that describes them. */
export async function packAgent(bundle: string, version: string, outDir: string): Promise<{ deb: string }> {
  const out = (extension: string) => join(outDir, `understudy-agent.${extension}`);
  const deb = await makePackage("deb", bundle, version);
  const rpm = await makePackage("rpm", bundle, version).catch((thrown: unknown) => {
    if (thrown instanceof MissingPacker) return null;
    throw thrown;
  });
  const build: AgentBuild = {
    version,
    digest: sha256(await readFile(bundle)),
    ...measure(deb),
    ...(rpm && { rpm: measure(rpm) }),
  };
  await writeAtomically(out("deb"), deb, 0o644);
  await (rpm ? writeAtomically(out("rpm"), rpm, 0o644) : rm(out("rpm"), { force: true }));
  await writeAtomically(out("json"), JSON.stringify(build), 0o644);
  return { deb: out("deb") };
}
