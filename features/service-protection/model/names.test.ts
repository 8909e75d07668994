import fc from "fast-check";
import { expect, it } from "vitest";
import { proposedName } from "@/features/service-protection/model/names";
import { newDiskFields } from "@/protocol/disk-paths";

it.each([
  ["php8.2-fpm.service", "Php8-2-fpm"],
  ["podman:notes", "Notes"],
  ["nginx.service", "Nginx-2"],
  ["商店.service", "Service"],
])("the application of %s is called %s", (service, name) => {
  expect(proposedName(service, ["Nginx"])).toBe(name);
});

it("every service gets a name that a disk may have", () => {
  fc.assert(
    fc.property(
      fc.string({ size: "large" }),
      (id) => newDiskFields.name.safeParse(proposedName(id, [])).success,
    ),
  );
});
