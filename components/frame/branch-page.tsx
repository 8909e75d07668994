"use client";
import { useTranslations } from "use-intl";
import { usePlaceWords } from "@/components/frame/use-place-words";
import { type Branch, pagesOf } from "@/components/place/branches";
import { addressOf } from "@/components/place/place";
import { iconOf } from "@/components/tree/place-icons";
import { Link } from "@/components/ui/link";
import { submenuOf } from "@/components/verb-table/menu-shape";
import { VerbButton } from "@/components/verbs/verb-button";

/** The pages below a branch of the tree, each with what it is for. */
export function BranchPage({ branch }: { branch: Branch }) {
  const t = useTranslations("lists");
  const wordsOf = usePlaceWords();
  return (
    <div className="flex h-full flex-col gap-4 overflow-auto bg-surface p-4">
      <h1 className="font-semibold text-lg">{t(`titles.${branch.kind}`)}</h1>
      <ul className="grid grid-cols-[repeat(auto-fill,minmax(17rem,1fr))] gap-3">
        {pagesOf(branch).map((page) => {
          const Icon = iconOf(page);
          return (
            <li key={page.kind}>
              <Link
                href={addressOf(page)}
                className="flex h-full gap-3 rounded-md border border-line p-3 hover:border-accent"
              >
                <Icon size={20} className="mt-0.5 shrink-0 text-accent" aria-hidden />
                <span>
                  <strong className="block font-semibold">{wordsOf(page).name}</strong>
                  <span className="text-ink-soft">{t(`purposes.${page.kind as "events"}`)}</span>
                </span>
              </Link>
            </li>
          );
        })}
      </ul>
      {branch.kind === "configuration" ? <ClusterCommands clusterId={branch.clusterId} /> : null}
    </div>
  );
}

/** The same commands as in the cluster's menu. */
function ClusterCommands({ clusterId }: { clusterId: string }) {
  const t = useTranslations("verbs.submenu");
  const cluster = { kind: "cluster", clusterId } as const;
  return (["settings", "updates", "definition"] as const).map((submenu) => (
    <section key={submenu} aria-label={t(submenu)}>
      <h2 className="mb-2 font-semibold">{t(submenu)}</h2>
      <div className="flex flex-wrap gap-2">
        {submenuOf(cluster, submenu).map((id) => (
          <VerbButton key={id} id={id} on={cluster} />
        ))}
      </div>
    </section>
  ));
}
