/** Names of the objects of a replicated disk that was made here. */
export const objectsOf = (group: string) => ({
  copies: `${group}-Copies`,
  copy: `${group}-Copy`,
  files: `${group}-Files`,
});
