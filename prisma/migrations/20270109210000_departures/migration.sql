-- Servers that were off when they left their cluster.
CREATE TABLE "Departure" (
    "serverId" UUID NOT NULL,
    "clusterId" UUID NOT NULL,
    "clusterName" TEXT NOT NULL,
    "keyFingerprint" TEXT,
    "witnessId" UUID,
    CONSTRAINT "Departure_pkey" PRIMARY KEY ("serverId")
);

-- So far only the steps of an eviction said so.
INSERT INTO "Departure" ("serverId", "clusterId", "clusterName")
SELECT DISTINCT ON (s.id) s.id, o."clusterId", CASE
    WHEN r.definition ->> 'foreignCorosyncConf' IS NULL THEN r.definition ->> 'name'
    ELSE coalesce(substring(r.definition ->> 'foreignCorosyncConf' FROM '(?n)^[ \t]*cluster_name[ \t]*:[ \t]*(.*\S)'), '')
  END
FROM "Operation" o
JOIN "Cluster" c ON c.id = o."clusterId" AND c."endedAt" IS NULL
CROSS JOIN LATERAL (
  SELECT definition FROM "DefinitionRevision"
  WHERE "clusterId" = o."clusterId" AND at <= o."startedAt" ORDER BY revision DESC LIMIT 1
) r
CROSS JOIN LATERAL jsonb_array_elements(r.definition -> 'nodes') node
JOIN "Server" s ON s.id::text = node ->> 'serverId' AND node ->> 'name' = o.subject
WHERE o.type = 'node.evict' AND o.steps @> '[{"finding": {"code": "application.cleaned-later"}}]'
ORDER BY s.id, o."requestedAt" DESC;
