-- Moves of groups that the console starts at a chosen time.
CREATE TABLE "ScheduledMove" (
    "id" UUID NOT NULL,
    "clusterId" UUID NOT NULL,
    "group" TEXT NOT NULL,
    "node" TEXT NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,
    "by" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "problem" JSONB,

    CONSTRAINT "ScheduledMove_pkey" PRIMARY KEY ("id")
);
CREATE UNIQUE INDEX "ScheduledMove_clusterId_group_at_key" ON "ScheduledMove"("clusterId", "group", "at");
ALTER TABLE "ScheduledMove" ADD CONSTRAINT "ScheduledMove_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE;
