interface Login {
  keyFile: string;
  knownHosts: string;
  port: number;
}

/** Arguments of `ssh` for a login with one key and a known host key, which never prompts. `more` adds or overrides options. */
export const sshOptions = (
  { keyFile, knownHosts, port }: Login,
  more: Record<string, string | number>,
): string[] =>
  Object.entries({
    BatchMode: "yes",
    IdentitiesOnly: "yes",
    IdentityFile: keyFile,
    UserKnownHostsFile: knownHosts,
    StrictHostKeyChecking: "yes",
    Port: port,
    LogLevel: "ERROR",
    ...more,
  }).map(([name, value]) => `-o${name}=${value}`);
