/** The host name that a browser sends for a typed name or URL; null: it is neither. */
export function hostNameOf(entered: string): string | null {
  try {
    const { hostname } = new URL(`http://${entered.trim().replace(/^https?:\/\//i, "")}`);
    return /^[\w.-]{1,253}$/.test(hostname) ? hostname : null;
  } catch {
    return null;
  }
}
