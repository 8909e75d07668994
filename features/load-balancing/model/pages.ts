/** Servers with the same page together, the largest group first. Servers without a page are left out. */
export function groupByPage(servers: readonly { node: string; page?: string | null }[]): string[][] {
  return [...new Set(servers.flatMap(({ page }) => page ?? []))]
    .map((page) => servers.filter((each) => each.page === page).map(({ node }) => node))
    .sort((one, other) => other.length - one.length);
}

/** `alpha, bravo ≠ charlie` */
export const pageList = (pages: readonly string[][]): string =>
  pages.map((nodes) => nodes.join(", ")).join(" ≠ ");
