-- AlterTable
ALTER TABLE "DefinitionRevision" ADD COLUMN "isSealedInside" BOOLEAN NOT NULL DEFAULT false;
