import { sh } from "@/protocol/shell-line";

/** A backup in a store is downloaded first, so only its name is given. */
export function restoreCommand(file: string, is: { stored: boolean; encrypted: boolean }): string {
  const command = sh`understudy restore --replace ${is.stored ? file.replace(/.*\//, "") : file}`;
  return is.encrypted ? `${command} --passphrase-file - < /root/passphrase` : command;
}
