import { poll } from "@/common/poll";
import { MINUTE_MS, SECOND_MS } from "@/common/time-units";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { protectionsOf } from "@/features/service-protection/compiler/protections";
import type { ProtectedService } from "@/features/service-protection/protocol";
import type { FolderCopy } from "@/features/storage/synced-folders/protocol";
import { phrase, problemError } from "@/protocol/phrase";
import { isInDirectory } from "@/protocol/unmounted-data";
import type { Cancelled } from "@/server/operations/engine/cancelled-problem";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/** Counts only while no sound round is under way (L6). */
const PATIENCE = { withinMs: 2 * MINUTE_MS, everyMs: 500 };
/** An agent begins a report every 10 s. */
const REPORT_AGE_S = 20;

/** The steps for a service in a synchronised folder. A resumed operation may call each again. */
export function folderSteps(
  run: OperationRun,
  parts: ExecutorParts,
  { clusterId, group, service }: { clusterId: string; group: string; service: ProtectedService },
) {
  const folderNow = () =>
    parts
      .stateOf(clusterId)
      ?.syncedFolders.find(({ settings }) => isInDirectory(service.directory, settings.directory));
  const definitionNow = async () => (await parts.definitions.load(clusterId)).definition;
  const groupNow = async () => groupsOf(await definitionNow()).find(({ name }) => name === group);

  async function awaitRounds(
    isDone: () => boolean,
    code: `protection.${"no-first-copy" | "copy-incomplete" | "unfetched"}`,
    leaves: Cancelled["leaves"],
  ): Promise<void> {
    const copies = () => folderNow()?.copies ?? [];
    let shown = "";
    function isExtended(): boolean {
      const transfers = copies().flatMap(({ transfer }) => transfer ?? []);
      if (!copies().some(({ problem }) => problem)) return transfers.length > 0;
      // A problem stays shown during the next round. Once the service writes, rounds can advance and fail for ever.
      const before = shown;
      shown = JSON.stringify(transfers.filter(({ percent }) => percent !== null));
      return code === "protection.no-first-copy" && shown !== before;
    }
    const look = () => {
      run.mayEnd({ leaves });
      return isDone();
    };
    if (await poll(look, { ...PATIENCE, isExtended })) return;
    const text = copies()
      .flatMap(({ node, problem }) => (problem ? `${node}: ${problem.fallback}` : []))
      .join("\n");
    throw problemError({ code, params: { group }, detail: text ? { text } : {} });
  }

  function areAllCopies(isGood: (behindSeconds: number) => boolean): boolean {
    const copies: FolderCopy[] = folderNow()?.copies ?? [];
    return (
      copies.length > 0 &&
      copies.every(({ behindSeconds }) => behindSeconds !== null && isGood(behindSeconds))
    );
  }

  return {
    async makeGroup(): Promise<void> {
      if (!(await groupNow()))
        await parts.perform("group", {
          type: "group.create",
          clusterId,
          group: { name: group, resources: [] },
        });
    },

    async deleteEmptyGroup(): Promise<void> {
      if ((await groupNow())?.resources.length === 0)
        await parts.perform("delete group", { type: "group.delete", clusterId, group, resources: [] });
    },

    /** The console learns a moment after Pacemaker where a new group has started. */
    awaitOwner: () => poll(() => Boolean(parts.stateOf(clusterId)?.groups[group]?.owner), PATIENCE),

    awaitFirstCopy: () =>
      run.once("first copy", () =>
        run.step(phrase("step.await-first-copy"), {}, () =>
          awaitRounds(() => areAllCopies(() => true), "protection.no-first-copy", "cancelled.service-runs"),
        ),
      ),

    /** Until every standby has all that was written before this call. */
    awaitCopies: () =>
      run.step(phrase("step.await-copies"), {}, () => {
        const began = performance.now();
        const isNewer = (behind: number) => (behind + REPORT_AGE_S) * SECOND_MS < performance.now() - began;
        return awaitRounds(
          () => areAllCopies(isNewer),
          "protection.copy-incomplete",
          "cancelled.standby-copy",
        );
      }),

    /** Until the owner, which must be `on` if given, has the last files of all former owners. */
    awaitFetched: (on?: Participant) =>
      run.once("fetched", () =>
        run.step(phrase("step.await-fetched"), {}, async () => {
          const definition = await definitionNow();
          const folderId = protectionsOf(definition).find((each) => each.group === group)?.folderId;
          // Just after a move, another node may still report the old placement.
          const hasAll = ({ name, serverId }: Participant) => {
            const { placement } =
              parts.hostOf?.(serverId)?.syncedFolders?.find(({ id }) => id === folderId) ?? {};
            const isOwner = parts.stateOf(clusterId)?.groups[group]?.owner === name;
            return isOwner && placement?.active === name && !placement.unfetched?.length;
          };
          const nodes = on ? [on] : participantsOf(definition);
          await awaitRounds(() => nodes.some(hasAll), "protection.unfetched", "cancelled.service-runs");
        }),
      ),

    /** Refuses at once if `awaitFetched` would wait for a node that is off. */
    requireFetchable(nodes: readonly Participant[], target: Participant): void {
      const { active, unfetched = [] } = folderNow() ?? {};
      const silent = nodes.find(
        (node) => !run.isConnected(node) && (active !== target.name || unfetched.includes(node.name)),
      );
      if (silent) throw problemError({ code: "protection.node-silent", params: { node: silent.name } });
    },
  };
}
