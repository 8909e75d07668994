import { expect, it } from "vitest";
import { compile } from "@/compiler/compile";
import { withGroup } from "@/compiler/editing/edit-groups";
import { driftOf } from "@/compiler/live-configuration";
import { missingSecrets, separateSecrets } from "@/compiler/resource-secrets";
import { groupDefinitionSchema } from "@/protocol/definition";
import { MASK } from "@/protocol/secret-name";
import { sampleDefinition } from "@/server/clusters/sample-reports";

const withOptions = (options: string) =>
  withGroup(
    sampleDefinition,
    groupDefinitionSchema.parse({
      name: "Notes",
      resources: [{ name: "Box", type: "ocf:heartbeat:podman", parameters: { run_opts: options } }],
    }),
  );
const written = withOptions("-p 80:80 -e DB_PASSWORD=hunter2");
const { definition, secrets } = separateSecrets(written, {});

it("a password in a container's options reaches the cluster, and nothing that is stored or shown", () => {
  expect(definition).toEqual(withOptions(`-p 80:80 -e DB_PASSWORD=${MASK}`));
  expect(compile(written, "masked").configuration).not.toContain("hunter2");
  expect(compile(definition, secrets).configuration).toContain('"-p 80:80 -e DB_PASSWORD=hunter2"');
});

it("the other options can be edited while dots stand for it", () => {
  const edited = separateSecrets(withOptions(`-e DB_PASSWORD=${MASK} -p 81:80`), secrets);
  expect(compile(edited.definition, edited.secrets).configuration).toContain(
    '"-e DB_PASSWORD=hunter2 -p 81:80"',
  );
});

it("text that is added to the dots is added to the password, and a URL keeps its own", () => {
  const first = separateSecrets(withOptions("-e A=db://u:one@a -e B=db://u:two@b -e C=x?password=three"), {});
  const edited = separateSecrets(
    withOptions(`-e B=db://u:${MASK}@b -e C=x?password=${MASK};ssl`),
    first.secrets,
  );
  expect(compile(edited.definition, edited.secrets).configuration).toContain(
    "-e B=db://u:two@b -e C=x?password=three;ssl",
  );
});

it("dots under another name are a missing password", () => {
  expect(missingSecrets(definition, withOptions(`-e PGPASSWORD=${MASK}`), secrets)).toMatchObject([
    { key: "run_opts.PGPASSWORD" },
  ]);
});

it("a change of it by other tools is drift that shows neither value", () => {
  const cib = `<cib>${compile(definition, secrets).configuration}</cib>`;
  expect(driftOf(definition, secrets, cib)).toEqual([]);
  expect(driftOf(definition, secrets, cib.replace("hunter2", "other"))).toMatchObject([
    { field: "run_opts", ours: MASK, theirs: MASK },
  ]);
});
