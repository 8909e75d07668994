/** The wanted id, with a number if it is in use. */
export function freeId(wanted: string, used: ReadonlySet<string>): string {
  for (let number = 1; ; number++) {
    const id = number === 1 ? wanted : `${wanted}${number}`;
    if (!used.has(id)) return id;
  }
}
