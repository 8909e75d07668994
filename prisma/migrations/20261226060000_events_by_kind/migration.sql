-- Incidents are read from a few kinds of events. Without this index each reading visits all events of its cluster.
CREATE INDEX "Event_clusterId_kind_occurredAt_idx" ON "Event"("clusterId", "kind", "occurredAt");
