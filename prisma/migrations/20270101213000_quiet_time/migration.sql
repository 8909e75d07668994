-- For how long a cluster's hosts and networks were measured without a long pause.
CREATE TABLE "QuietTime" (
    "clusterId" UUID NOT NULL,
    "subject" TEXT NOT NULL,
    "quietMs" DOUBLE PRECISION NOT NULL,
    "at" TIMESTAMPTZ(3) NOT NULL,

    CONSTRAINT "QuietTime_pkey" PRIMARY KEY ("clusterId")
);
ALTER TABLE "QuietTime" ADD CONSTRAINT "QuietTime_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE;
