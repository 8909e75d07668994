import { appended } from "@/features/cures/agent/edits";
import {
  type Directive,
  directivesIn,
  plainAddress,
  type Syntax,
} from "@/features/cures/agent/listen/syntax";
import { problemError } from "@/protocol/phrase";

interface Setting {
  /** A pattern for its name, and what follows before the value. */
  name: string;
  ignored?: RegExp;
  /** Where the program listens without it. */
  usual: string;
  forAll(hasIpv6: boolean): string;
}

const addressesIn = ({ groups }: Directive) => (groups.value?.match(/[^\s,'"]+/g) ?? []).map(plainAddress);

/** One setting lists the addresses. It is only ever opened: local clients would fail if it named one address. */
function listSetting({ name, ignored, usual, forAll }: Setting): Syntax {
  const pattern = new RegExp(String.raw`(?<=^[ \t]*)${name}(?<value>.*\S)`, "gim");
  return {
    addresses(files) {
      const found = directivesIn(files, pattern, ignored);
      return found.length > 0 ? found.flatMap(addressesIn) : [usual];
    },
    edits(files, _, address) {
      if (address) return [];
      const found = directivesIn(files, pattern, ignored);
      if (found.length === 0 && usual !== "*") return [appended(files[0], forAll(false))];
      return found
        .filter((each) => !addressesIn(each).includes("*"))
        .map((each) => ({ ...each, after: forAll(each.before.includes(":")) }));
    },
  };
}

export const postgresql = listSetting({
  name: "listen_addresses[ \t=]+",
  usual: "localhost",
  forAll: () => "listen_addresses = '*'",
});

export const postfix = listSetting({
  name: "inet_interfaces[ \t]*=",
  usual: "*",
  forAll: () => "inet_interfaces = all",
});

export const mysql = listSetting({
  name: "bind[-_]address[ \t]*=",
  // Clients and other instances have the same setting in their sections.
  ignored: /#.*|^[ \t]*\[(?!(?:mysqld|server|mariadbd?|galera)(?:-[\d.]+)?\]).*(?:\r?\n(?![ \t]*\[).*)*/gm,
  usual: "*",
  forAll: (hasIpv6) => `bind-address = ${hasIpv6 ? "*" : "0.0.0.0"}`,
});

const bind = listSetting({
  name: "bind[ \t]+",
  usual: "*",
  forAll: (hasIpv6) => (hasIpv6 ? "bind * -::*" : "bind 0.0.0.0"),
});
const PASSWORD =
  /^[ \t]*(requirepass[ \t]+(?!""|'')\S|user[ \t]+default\b(?!.*\bnopass\b).*[ \t](off\b|[>#]\S))/im;

export const redis: Syntax = {
  ...bind,
  edits(files, port, address) {
    if (!files.some(({ text }) => PASSWORD.test(text)))
      throw problemError({ code: "cures.needs-password", params: { file: files[0].path } });
    // Only versions that know optional addresses know `::*`.
    return bind
      .edits(files, port, address)
      .map((edit) =>
        /\s-/.test(edit.before) ? edit : { ...edit, after: edit.after.replace("* -::*", "0.0.0.0 ::") },
      );
  },
};
