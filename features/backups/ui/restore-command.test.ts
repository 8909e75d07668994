import { expect, it } from "vitest";
import { restoreCommand } from "@/features/backups/ui/restore-command";

it("passes the passphrase for an encrypted backup", () => {
  expect(restoreCommand("/mnt/a.backup", { stored: false, encrypted: true })).toBe(
    "understudy restore --replace /mnt/a.backup --passphrase-file - < /root/passphrase",
  );
});

it("names the downloaded file for a backup in a store", () => {
  expect(restoreCommand("s3://bucket/a.backup", { stored: true, encrypted: false })).toBe(
    "understudy restore --replace a.backup",
  );
});

it("quotes a path with spaces", () => {
  expect(restoreCommand("/mnt/my backups/a.backup", { stored: false, encrypted: false })).toBe(
    "understudy restore --replace '/mnt/my backups/a.backup'",
  );
});
