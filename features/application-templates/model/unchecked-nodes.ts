type Answers = readonly { node: string; unchecked?: unknown }[];

/** The nodes for which one of the checks has no result. A check that failed as a whole has no answers. */
export const uncheckedNodes = (
  nodes: readonly string[],
  checks: readonly (Answers | undefined)[],
): string[] =>
  nodes.filter(
    (name) => !checks.every((answers) => answers?.some(({ node, unchecked }) => node === name && !unchecked)),
  );
