/** A console refuses to join more servers. See docs/scale.md. */
export const MAX_SERVERS = 4000;

/** With more servers than this, browsers get compact messages and the console watches its own load. */
export const MANY_SERVERS = 100;
