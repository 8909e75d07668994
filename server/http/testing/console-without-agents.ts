import { beforeAll, expect } from "vitest";
import { withMember } from "@/compiler/editing/edit-groups";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { type Tried, tellsField } from "@/protocol/testing/bad-values";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";
import type { Known } from "@/server/testing/bad-requests";
import { joinedCluster } from "@/server/testing/joined-cluster";

export const shown = (value: unknown) => JSON.stringify(value)?.slice(0, 160) ?? String(value);

/**
 * Starts a console for the tests of this file, with a cluster whose agents are not connected: whatever is refused, the
 * console itself refuses.
 * @param languages the phrases of each language, which must have a text for each refusal
 */
export function consoleWithoutAgents(languages: readonly object[]) {
  const scene = Object.assign(consoleWithOwner(), { cookie: "", known: {} as Known });
  let untouched: string;

  beforeAll(async () => {
    const definition = withMember(triedDefinition(), "Web", {
      name: "Place",
      description: "",
      type: "ocf:heartbeat:IPaddr2",
      dependsOn: [],
      online: true,
      parameters: { ip: "192.0.2.80" },
      monitorSeconds: 10,
      pendingTimeoutSeconds: null,
    });
    const { clusterId, servers: members } = await joinedCluster(scene.tested, scene.owner, { definition });
    const free = [await scene.joinServer("gamma"), await scene.joinServer("delta")].map(
      ({ serverId }) => serverId,
    );
    scene.cookie = scene.owner;
    scene.known = { clusterId, members, free };
    untouched = await everything();
  }, 60_000);

  /** All definitions, requests and join tokens in the database. */
  async function everything(): Promise<string> {
    const { prisma, tested } = scene;
    const rows: unknown[] = [await prisma.definitionRevision.findMany(), await prisma.operation.findMany()];
    rows.push(await prisma.joinToken.findMany());
    return JSON.stringify([...rows, await prisma.cluster.findMany(), tested.parts.clusters.all()]);
  }

  /** Sends each bad value. Each must be refused at its field, with a text in both languages, and change nothing. */
  async function refusesAll(
    path: string,
    all: Tried[],
    sentIn = ({ sent }: Tried): unknown => sent,
    place = "",
  ) {
    const wrong: string[] = [];
    const send = async (tried: Tried) => {
      const { status, body } = await scene.tested.call("POST", path, scene.owner, sentIn(tried));
      const said = `${tried.field} = ${shown(tried.value)}: ${status} ${body.code} ${shown(body.detail)}`;
      const fields = body.detail?.fields as Record<string, string> | undefined;
      const codes = [body.code, ...Object.values(fields ?? {}).map((code) => `field.${code}`)];
      const told = languages.every((texts) =>
        codes.every((code) => code in texts || code === "input.invalid"),
      );
      if (status < 400 || status >= 500 || !told || !tellsField(fields, place + tried.at)) wrong.push(said);
    };
    for (let at = 0; at < all.length; at += 8) await Promise.all(all.slice(at, at + 8).map(send));
    expect(wrong).toEqual([]);
    expect(await everything()).toBe(untouched);
  }

  return Object.assign(scene, { refusesAll });
}
