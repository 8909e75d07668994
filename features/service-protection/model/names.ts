/** Leaves room for a number, and for the suffixes of resources. */
const PROPOSED_MAX = 30;

export function freeName(wanted: string, taken: readonly string[], number = 1): string {
  const name = number === 1 ? wanted : `${wanted}-${number}`;
  return taken.includes(name) ? freeName(wanted, taken, number + 1) : name;
}

/** A name for the application of a unit or container. */
export function proposedName(serviceId: string, taken: readonly string[]): string {
  const plain = serviceId
    .replace(/^.*[:/]|\.service$/g, "")
    .replace(/\W+/g, "-")
    .replace(/^[^a-z]+|-$/gi, "")
    .slice(0, PROPOSED_MAX);
  return freeName(plain.replace(/^./, (first) => first.toUpperCase()) || "Service", taken);
}
