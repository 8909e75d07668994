-- The last sign-in outlasts its session.
ALTER TABLE "User" ADD COLUMN "signedInAt" TIMESTAMPTZ(3);
UPDATE "User" SET "signedInAt" = (SELECT max("createdAt") FROM "Session" WHERE "userId" = "User"."id");
