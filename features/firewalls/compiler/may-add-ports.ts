const TYPES = [
  "configuration.change",
  "group.create",
  "resource.create",
  "folder.synchronise",
  "database.create",
  "replicated-disk.create",
  "replicated-disk.replace",
  "replicated-disk.configure",
  "application.add",
  "application.create",
  "farm.create",
  "farm.change",
  "iscsi-target.create",
  "remote-site.link",
  "node.replace-server",
  "watchdog-fencing.enable",
] as const;

/** Whether an operation may need a port. Dialogs ask this before they load the code that plans ports. */
export const mayAddPorts = <Request extends { type: string }>(
  request: Request,
): request is Extract<Request, { type: (typeof TYPES)[number] }> =>
  TYPES.some((type) => type === request.type);
