/** Packages and their sources. */
export const packages = {
  "check.packages.repository-off": "missing: {packages}. The repository {repository} is disabled.",
  "check.packages.repository-off.remedy":
    "Enable it and install the packages from here. It stays enabled, so that they get updates.",
  "check.packages.unavailable": "no package source offers: {packages}",
  "check.packages.subscription":
    "They are in {repository}, which needs a subscription. Run `{command}` on the server, then analyse again.",
  "check.packages.manual":
    "They are in the repository {repository}. Run `{command}` on the server, then analyse again.",
  "check.packages.source-silent":
    "A package source does not answer, or none is enabled. Check the server's connection, and its registration if it needs a subscription. If it needs a proxy, set that in the package manager or in `/etc/environment`.",
  "check.packages.no-source":
    "Add your distribution's repository for high availability, or its mirror, to the server. Then analyse again.",
  "packages.repository-missing":
    "No package source of this server offers {packages}, so nothing was installed. Enable the repository {repository} on the server, then try again.",
  "packages.not-offered":
    "No package source of this server offers {packages}, so nothing was installed. Add a repository that has them, then try again.",
  "packages.database-unreadable":
    "The package database of this server cannot be read. The details show the error. Repair the database, then try again.",
  "unit.no-options-file":
    "{unit} has no `EnvironmentFile`, so its options cannot be set and it was not started. Restore the unit of its package, then try again.",
  "task.packages.install.enable": "Enabling the repository {repository}",
} as const;
