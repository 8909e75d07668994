-- A repeated drill returns to its day and time after a short month or a skipped hour.
ALTER TABLE "DrillSchedule" ADD COLUMN "firstAt" TIMESTAMPTZ(3);
