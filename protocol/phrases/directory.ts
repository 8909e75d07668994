/** Problems of signing in with LDAP or Active Directory. */
export const directory = {
  "directory.unavailable":
    "The directory cannot be asked now, so the password was not checked. Local accounts still work. Owners see the cause under View ▸ Settings ▸ People.",
  "directory.host-not-allowed": "UNDERSTUDY_DIRECTORY_HOSTS does not allow {host}.",
  "directory.no-such-host":
    "The console cannot resolve the name of {server}. Check the name and its DNS servers.",
  "directory.unreachable": "{server} does not answer. Check the port and the firewall.",
  "directory.no-tls":
    "{server} answers, but not with TLS. LDAPS usually has port 636 and StartTLS port 389. Both need a certificate on the server.",
  "directory.certificate-untrusted":
    "The certificate of {server} is not from a trusted authority. Enter the certificates of its root and intermediate authorities.",
  "directory.certificate-other-name":
    "The certificate of {server} is for another name. Enter the server under a name in its certificate.",
  "directory.certificate-expired":
    "The certificate of {server} has expired or is not valid yet. Renew it, and check the console's clock.",
  "directory.bad-authority":
    "The authority is not a certificate in PEM format. In Windows, export it as Base-64 encoded X.509.",
  "directory.password-needed":
    "Enter the search account's password. A stored password works only for the servers, encryption, authority and account that it was saved with.",
  "directory.search-account-wrong": "{server} refuses the search account's name or password.",
  "directory.search-account-expired": "{server} reports that the search account's password has expired.",
  "directory.search-account-blocked":
    "{server} reports that the search account is disabled, locked out or restricted.",
  "directory.base-not-found": "{server} does not have this base, or the search account may not read it.",
  "directory.request-refused": "{server} refused a request.",
  "directory.no-id":
    "The search account cannot read {attribute} of {dn}. Check the kind of directory and the account's rights.",
  "directory.group-not-found":
    "There is no group {name} below {base}. In Active Directory it must be a security group.",
  "directory.person-not-found": "No person below the base signs in as {name}. Check the name and its domain.",
  "directory.ambiguous":
    "This name matches both {first} and {second}. Enter a group by its DN; give people unique names.",
  "directory.password-expired": "Your password has expired. Change it in the directory, then sign in again.",
  "directory.account-blocked": "The account is disabled, locked out or restricted in the directory.",
  "directory.refused-no-group": "None of the account's groups has a role in this console.",
  "directory.refused-removed": "The account is no longer in the directory, or not below the base.",
  "directory.refused-disabled": "The account is disabled or has expired in the directory.",
  "directory.refused-unreadable":
    "The search account may not read `userAccountControl`, so it is unknown whether the account is disabled.",
  "directory.refused-too-many-groups": "The account is in more than 1,000 groups.",
  "directory.refused-off": "The directory was removed from the console.",
  "directory.managed-there":
    "This person's password and role come from the directory. Nothing was changed. Change them there.",
  "person.last-local-owner":
    "This is the last local owner, who can sign in while the directory is down. Nothing was changed. Invite another owner first.",
  "field.directory.server-invalid":
    "must be a host name or address, optionally with `:port`, without `ldap://`",
} as const;
