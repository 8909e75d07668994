/** What dpkg-deb and rpmbuild both need to make a package. */
export interface Recipe {
  name: string;
  version: string;
  summary: string;
  description: string[];
  /** A folder with the files as they are installed. */
  tree: string;
  /** It has programs for this machine's architecture. */
  isNative?: true;
  requires: { deb: string[]; rpm: string[] };
  /** Source files of shell scripts. They get dpkg's arguments in both formats. */
  scripts?: Partial<Record<"preinst" | "postinst" | "prerm" | "postrm", string>>;
  /** Files whose changes survive an upgrade. */
  settings?: string[];
  /** Debian 11 cannot unpack zstd. */
  compression: ["gzip" | "xz" | "zstd", level: number];
}
