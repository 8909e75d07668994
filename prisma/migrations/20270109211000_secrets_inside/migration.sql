-- The column gets a new meaning, which no stored revision is known to fulfil.
UPDATE "DefinitionRevision" SET "secretsApart" = false WHERE "secretsApart";
