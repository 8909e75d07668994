import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { apacheChecker } from "@/agent/distribution/apache";
import { mysqlServers, postgresFor, usualFiles } from "@/features/cures/agent/listen/layouts";
import { mysql, postfix, postgresql, redis } from "@/features/cures/agent/listen/settings";
import type { Syntax } from "@/features/cures/agent/listen/syntax";
import { apache, nginx, tomcat } from "@/features/cures/agent/listen/web-servers";
import type { Program } from "@/features/cures/protocol";

interface KnownProgram {
  syntax: Syntax;
  /** Of its processes, units and resource agents. */
  names: RegExp;
  /** Its main files, from its command lines and working directory. */
  files(commands: string, folder: string): readonly string[];
  /** Its configuration test, if it has one that needs no free port. */
  test?(file: string): [string, ...string[]];
}

const option = (commands: string, pattern: RegExp) => pattern.exec(commands)?.slice(1, 2);

export const programs: Record<Program, KnownProgram> = {
  nginx: {
    syntax: nginx,
    names: /^nginx$/,
    files: (commands) => option(commands, / -c (\/\S+)/) ?? usualFiles.nginx,
    test: (file) => ["nginx", "-t", "-c", file],
  },
  apache: {
    syntax: apache,
    names: /^(apache2?|httpd(-\w+)?)$/,
    files: (commands) => option(commands, / -f (\/\S+)/) ?? usualFiles.apache,
    test: (file) => [apacheChecker(), "-t", "-f", file],
  },
  tomcat: {
    syntax: tomcat,
    names: /^(tomcat\d*|java)$/,
    files: (commands) =>
      option(commands, /-Dcatalina\.base=(\/\S+)/)?.map((base) => `${base}/conf/server.xml`) ?? [],
  },
  postgresql: {
    syntax: postgresql,
    names: /^(postgres|postmaster|postgresql(-\d+)?|pgsql(ms)?)$/,
    files: (commands, folder) => [
      ...(option(commands, /config[-_]file=(\/\S+)/) ?? [`${folder}/postgresql.conf`]),
      `${folder}/postgresql.auto.conf`,
    ],
    // Root may run it only with -C as its first option.
    test: (file) => [
      postgresFor(file),
      "-C",
      "listen_addresses",
      "-D",
      dirname(file),
      "-c",
      `config_file=${file}`,
    ],
  },
  mysql: {
    syntax: mysql,
    names: /^(mariadbd?|mysqld?|galera)$/,
    files: (commands) => option(commands, /--defaults-file=(\/\S+)/) ?? usualFiles.mysql,
    // It loads its storage engines, so it gets a data folder in which it can neither find nor create a file.
    test: (file) => [
      mysqlServers.find(existsSync) ?? "mysqld",
      `--defaults-file=${file}`,
      "--help",
      "--verbose",
      "--datadir=/proc",
      "--skip-log-bin",
    ],
  },
  redis: {
    syntax: redis,
    names: /^(redis|valkey)(-server)?$/,
    files: (commands) => option(commands, / (\/\S+\.conf)\b/) ?? [],
  },
  postfix: {
    syntax: postfix,
    names: /^(postfix|master)$/,
    files: (commands) => (commands.includes("/postfix/") ? usualFiles.postfix : []),
    test: (file) => ["postconf", "-c", dirname(file), "-n"],
  },
};
