/** A backup in a store is downloaded first, so only its name is given. */
export function restoreCommand(file: string, is: { stored: boolean; encrypted: boolean }): string {
  const command = `understudy restore --replace ${is.stored ? file.split("/").at(-1) : file}`;
  return is.encrypted ? `${command} --passphrase-file - < /root/passphrase` : command;
}
