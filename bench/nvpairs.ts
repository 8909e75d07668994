/** For the CIBs of baselines, which are made without the product's compiler. */
export const nvpairs = (id: string, values: Record<string, string>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join("");
