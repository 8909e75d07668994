-- A skipped drill has no operation that could hold the reason.
ALTER TABLE "Drill" ADD COLUMN "skipped" JSONB;
