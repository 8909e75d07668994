export const INSTALLED_AS = "/usr/lib/understudy/console";

/** The folder in `dist` with Node for servers, as ARCHITECTURE.FORMAT. */
export const NODE_DOWNLOADS = "agent/node";
