/**
 * Whether an untrusted address leads to a page of this console. Browsers take `//x` and `/\x` for another site, and
 * remove tabs and line ends before they parse it.
 */
export const isLocalAddress = (address: string): boolean =>
  /^\/(?![/\\])[\x21-\x5b\x5d-\x7e]*$/.test(address) &&
  !address.startsWith("/sign-in") &&
  address.length <= 500;
