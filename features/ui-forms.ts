/** What features add to the platform's dialogs. Separate from ui.ts, whose commands open these dialogs. */

/** Below findings: the buttons that cure them. */
export { Cures } from "@/features/cures/ui/cures";

/** Below the form of an operation, and below the steps of one that has succeeded. */
export { CommandsNote as OperationNote } from "@/features/equivalent-commands/ui/commands-note";

/** What the servers need before a planned change: below its form, at the end of its wizard, and in the analysis of servers. */
export { PortsNote as Prerequisites } from "@/features/firewalls/ui/ports-note";

/** Below the choice of a hosting in the New Cluster wizard. */
export { VirtualAddressNote as HostingNote } from "@/features/network-name/ui/virtual-address-note";

/** Beside *Apply* in forms that edit the definition. */
export { SavePendingButton as EditAction } from "@/features/planning/ui/save-pending-button";
