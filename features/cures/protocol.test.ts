import { expect, it } from "vitest";
import { type Cure, type CureOf, cureSchema } from "@/features/cures/protocol";
import {
  type Bad,
  MISSING,
  notAddresses,
  notChoices,
  notIds,
  notLists,
  notWholeNumbers,
  tries,
} from "@/protocol/testing/bad-values";
import { schemaFields } from "@/protocol/testing/schema-fields";

const good: { [Kind in Cure["kind"]]: Omit<CureOf<Kind>, "kind"> } = {
  "stop-unit": { unit: "shop" },
  "restore-unit": { unit: "shop" },
  "disable-unit": { unit: "shop" },
  "unmask-unit": { unit: "shop" },
  "start-unit": { unit: "docker" },
  listen: { port: 80, address: null },
  "set-listen": { program: "nginx", file: "/etc/nginx/nginx.conf", port: 80, address: null },
  "copy-data": { disk: "Files", from: "/var/www", to: "/srv/data", units: ["nginx"] },
  "add-hosts": { hosts: [{ name: "alpha", address: "192.0.2.1" }] },
  install: { software: "ssh" },
  "load-softdog": {},
};

const notUnits = ["", "--all", "ng*", "a b", "/etc/a.service"];
const notPaths = ["", "/", "www", "/var/../etc", "/etc/../var", MISSING];
const bad: Bad = {
  kind: notChoices,
  unit: notUnits,
  units: notLists,
  "units.*": notUnits,
  port: notWholeNumbers(1, 65_535),
  address: notAddresses.filter((each) => each !== null),
  program: notChoices,
  software: notChoices,
  file: [...notPaths, "/root/a.conf"],
  disk: notIds,
  from: [...notPaths, "/etc", "/var"],
  to: notPaths,
  hosts: [...notLists, []],
  "hosts.*.name": ["", "a b", "a\nb"],
  "hosts.*.address": notAddresses,
};

it.each(cureSchema.options.map((schema) => [schema.shape.kind.value, schema] as const))(
  "%s refuses bad values in every field",
  (kind, schema) => {
    const cure = { kind, ...good[kind] };
    expect(cureSchema.parse(cure)).toEqual(cure);
    for (const field of schemaFields(schema)) {
      const tried = tries(cure, { [field]: bad[field] ?? [] });
      expect(tried, field).not.toEqual([]);
      expect(tried.filter(({ sent }) => cureSchema.safeParse(sent).success)).toEqual([]);
    }
  },
);
