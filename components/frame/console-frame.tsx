"use client";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { Group, Panel, Separator } from "react-resizable-panels";
import { useTranslations } from "use-intl";
import { ApprovalNotice } from "@/components/approval/approval-notice";
import { openLiveConnection } from "@/components/console/live-connection";
import { DialogHost } from "@/components/dialog-host/dialog-host";
import { DevelopmentNotice } from "@/components/frame/development-notice";
import { LiveBanner } from "@/components/frame/live-sign";
import { MaintenanceNotices } from "@/components/frame/maintenance-notices";
import { MenuBar } from "@/components/frame/menu-bar";
import { PaletteHost } from "@/components/frame/palette-host";
import { PhoneBar } from "@/components/frame/phone-bar";
import { Shortcuts } from "@/components/frame/shortcuts";
import { StatusBar } from "@/components/frame/status-bar";
import { TabIcon } from "@/components/frame/tab-icon";
import { ToolBar } from "@/components/frame/tool-bar";
import { HelpButton } from "@/components/help/help-button";
import { LeaveEndedCluster } from "@/components/past-clusters/leave-ended-cluster";
import { FirstPasswordNotice } from "@/components/people/first-password-notice";
import { addressOf } from "@/components/place/place";
import {
  GoContext,
  nothingSelected,
  SelectionContext,
  useGoing,
  usePlace,
  useTargets,
} from "@/components/place/use-place";
import { askToSignIn } from "@/components/session/sign-out";
import { ObjectTree } from "@/components/tree/object-tree";
import { DialogHelp } from "@/components/ui/dialog-help";
import { watchPageFocus } from "@/components/ui/page-focus";
import { TipHost } from "@/components/ui/tip-host";
import { useHydrated } from "@/components/ui/use-hydrated";
import { useKeptLayout } from "@/components/ui/use-kept-layout";
import { ContextMenuHost } from "@/components/verb-table/context-menu-host";
import { verbTable } from "@/components/verb-table/verbs";
import { VerbTableContext } from "@/components/verbs/verb-table-context";
import { uiFeatures } from "@/features/ui";
import { mergedParts } from "@/protocol/feature-list";

const pageNotices = mergedParts(uiFeatures, "pageNotices");

/**
 * The window: menu bar, toolbar, tree, contents, status bar. Stays while its contents change. On narrow screens tree and
 * toolbar are behind the buttons of a bar at the bottom.
 */
export function ConsoleFrame({ children }: { children: ReactNode }) {
  return (
    <VerbTableContext value={verbTable}>
      <DialogHelp value={<HelpButton />}>
        <Frame>{children}</Frame>
      </DialogHelp>
    </VerbTableContext>
  );
}

function Frame({ children }: { children: ReactNode }) {
  const t = useTranslations("frame");
  const place = usePlace();
  const [selected, select] = useState(nothingSelected);
  const address = place ? addressOf(place) : "";
  // biome-ignore lint/correctness/useExhaustiveDependencies: going elsewhere ends the selection
  useEffect(() => select(nothingSelected), [address]);
  useEffect(() => openLiveConnection(askToSignIn), []);
  useEffect(watchPageFocus, []);
  const { go, destination } = useGoing();
  const targets = useTargets(place, selected, destination);
  const selection = useMemo(() => ({ selected, select }), [selected]);
  const layout = useKeptLayout("frame");
  return (
    <GoContext value={go}>
      <SelectionContext value={selection}>
        <a href="#content" className="sr-only focus:not-sr-only">
          {t("skip")}
        </a>
        <Window>
          {process.env.NODE_ENV === "development" ? <DevelopmentNotice /> : null}
          <MenuBar targets={targets} />
          <ToolBar targets={targets} />
          <LiveBanner />
          <Group
            {...layout}
            className="min-h-0 flex-1 max-md:[&>[data-panel]:first-child]:hidden! max-md:[&>[data-separator]]:hidden!"
          >
            <Panel id="tree" defaultSize="20%" minSize="12%" className="bg-surface">
              <ObjectTree />
            </Panel>
            <Separator className="w-1 bg-line hover:bg-accent" />
            <Panel id="content" minSize="30%">
              <main id="content" className="flex h-full min-w-0 flex-col">
                <FirstPasswordNotice />
                <ApprovalNotice place={place} />
                <MaintenanceNotices place={place} />
                {place && "clusterId" in place
                  ? Object.entries(pageNotices).map(([name, Notice]) => (
                      <Notice key={name} clusterId={place.clusterId} />
                    ))
                  : null}
                <div className="min-h-0 flex-1">{children}</div>
              </main>
            </Panel>
          </Group>
          <StatusBar place={place} />
          <PhoneBar place={place} targets={targets} />
        </Window>
        <ContextMenuHost />
        <TipHost />
        <TabIcon />
        <Shortcuts targets={targets} />
        <PaletteHost targets={targets} />
        <DialogHost />
        <LeaveEndedCluster />
      </SelectionContext>
    </GoContext>
  );
}

/** Inert until the page's scripts run: before that, a button would show the click and do nothing. */
function Window({ children }: { children: ReactNode }) {
  return (
    <div className="flex h-dvh flex-col" inert={!useHydrated()}>
      {children}
    </div>
  );
}
