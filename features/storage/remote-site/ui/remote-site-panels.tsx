"use client";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import type { DataPanelProps } from "@/components/data-sets/data-kind";
import { dataTitle } from "@/components/data-sets/data-title";
import { OperationForm } from "@/components/dialogs/operation-form";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { DialogButton } from "@/components/verbs/dialog-button";
import { endIn } from "@/features/storage/remote-site/model/link-ends";
import { siteCopies } from "@/features/storage/remote-site/model/site-copies";
import type { RemoteLink } from "@/features/storage/remote-site/protocol";
import { ChooseSite } from "@/features/storage/remote-site/ui/choose-site";
import { KeptFileList } from "@/features/storage/remote-site/ui/kept-files";
import type { ClusterState } from "@/protocol/console-state";

type End = { cluster: ClusterState; link: RemoteLink };

/** The recovery point of each link, and its commands. */
export const RemoteSitePanels = ({ cluster, resources }: DataPanelProps) =>
  cluster.remoteLinks
    .filter(({ resource }) => resources.includes(resource))
    .map((link) => <LinkPanel key={link.id} cluster={cluster} link={link} />);

function LinkPanel(here: End) {
  const t = useTranslations("remoteSite");
  const instant = useInstant();
  const text = usePhrase();
  const { id, role, resource, peerClusterId, everyMinutes } = here.link;
  const disk = dataTitle(here.cluster, resource);
  const peer = useCluster(peerClusterId);
  const ends = [
    here,
    ...(peer?.remoteLinks.filter((link) => link.id === id).map((link) => ({ cluster: peer, link })) ?? []),
  ];
  const standby = ends.find(({ link }) => link.role === "standby");
  const { needsChoice } = siteCopies(endIn(here.cluster, id, ""), endIn(peer, id, ""));
  const at = standby?.link.receivedAt ? instant(standby.link.receivedAt) : t("unknownTime");
  const trouble = ends.flatMap(({ cluster, link }) =>
    cluster.attention.filter(
      ({ kind, about }) => kind === "remote-site-behind" && about.name === link.resource,
    ),
  )[0];
  const kept = ends
    .flatMap(({ cluster, link }) => (link.kept ?? []).map(({ path }) => `${cluster.name}:${path}`))
    .join(", ");

  const button = (name: "switch" | "rehearse" | "unlink", { cluster, link }: End) => {
    const named = { clusterId: cluster.id, resource: link.resource };
    const values = { site: cluster.name };
    const form = {
      title: t("title", { disk }),
      action: t(`${name}.action`, values),
      children: (
        <>
          <p>{t(`${name}.text`, values)}</p>
          {name === "unlink" && kept ? <p className="break-words">{t("unlink.kept", { kept })}</p> : null}
        </>
      ),
    };
    const element =
      name === "rehearse" || name === "unlink" ? (
        <OperationForm {...form} draft={{ type: `remote-site.${name}`, ...named }} />
      ) : (
        <ReasonForm
          {...form}
          draft={(reason) => ({ type: "remote-site.switch", ...named, force: false, reason })}
        />
      );
    return (
      <DialogButton kind={`remote-site.${name}`} element={element}>
        {form.action}
      </DialogButton>
    );
  };
  return (
    <Panel
      title={t("title", { disk })}
      badge={<Badge tone={trouble ? "warn" : "unknown"}>{t(`role.${role}`)}</Badge>}
    >
      <ul className="break-words text-ink-soft">
        <li>{t("peer", { site: peer?.name ?? t("unknownSite"), minutes: everyMinutes })}</li>
        <li>{standby?.link.receivedAt ? t("recoveryPoint", { at }) : t("noRecoveryPoint")}</li>
        {trouble ? (
          <li className="text-bad">
            {[trouble.phrase, ...trouble.causes].map((each) => text(each)).join(" ")}
          </li>
        ) : null}
      </ul>
      {ends.map((end) => (
        <KeptFileList key={end.cluster.id} {...end} />
      ))}
      <div className="flex flex-wrap gap-2">
        {needsChoice ? (
          <DialogButton
            kind="choose-site"
            element={<ChooseSite clusterId={here.cluster.id} resource={resource} />}
          >
            {t("choose.action")}
          </DialogButton>
        ) : null}
        {standby && !needsChoice ? button("switch", standby) : null}
        {standby && !needsChoice ? button("rehearse", standby) : null}
        {button("unlink", here)}
      </div>
    </Panel>
  );
}
