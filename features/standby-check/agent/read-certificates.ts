import { createPrivateKey, X509Certificate } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { patternOf } from "@/features/standby-check/agent/file-reader";
import type { Inventory } from "@/features/standby-check/protocol-tasks";

/** A larger file is a bundle of authorities, of which some have always expired. */
const LONGEST_CHAIN_BYTES = 32 * 1024;

/** The first certificate of each file. `ownWords`: this server's name and addresses. */
export async function readCertificates(
  paths: readonly string[],
  ownWords: readonly string[],
): Promise<Inventory["certificates"]> {
  const files = new Map<string, Buffer>();
  for (const path of paths) {
    const stats = await stat(path).catch(ifMissing(null));
    if (stats?.isFile() && stats.size <= LONGEST_CHAIN_BYTES) files.set(path, await readFile(path));
  }
  const allKeys = parseEach(files, createPrivateKey);
  const pattern = patternOf(ownWords);
  return parseEach(files, (content) => new X509Certificate(content)).map(([path, certificate]) => {
    const { validFrom, validTo, subject, subjectAltName, issuer } = certificate;
    const plain = [subject, subjectAltName, issuer].join("\n");
    const names = pattern ? plain.replace(pattern, "{server}") : plain;
    const keys = allKeys.filter(([, key]) => certificate.checkPrivateKey(key)).map(([file]) => file);
    return { path, validFrom, validTo, ...(names !== plain && { own: { names, keys } }) };
  });
}

/** Leaves out files of another kind. */
const parseEach = <Parsed>(files: Map<string, Buffer>, parse: (content: Buffer) => Parsed) =>
  [...files].flatMap(([path, content]): [string, Parsed][] => {
    try {
      return [[path, parse(content)]];
    } catch {
      return [];
    }
  });
