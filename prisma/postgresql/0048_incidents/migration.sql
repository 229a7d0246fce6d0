CREATE TABLE "AlertIncident" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C",
    "openedAt" TIMESTAMP(3) NOT NULL,
    "closedAt" TIMESTAMP(3),
    "isSettled" BOOLEAN NOT NULL DEFAULT false,
    "acknowledgedAt" TIMESTAMP(3),
    "acknowledgedBy" TEXT COLLATE "C",
    "course" JSON,

    CONSTRAINT "AlertIncident_pkey" PRIMARY KEY ("id")
);

ALTER TABLE "Alert" ADD COLUMN "incidentId" TEXT COLLATE "C";

CREATE INDEX "AlertIncident_closedAt_idx" ON "AlertIncident"("closedAt");

CREATE INDEX "AlertIncident_clusterId_openedAt_idx" ON "AlertIncident"("clusterId", "openedAt");

CREATE INDEX "Alert_incidentId_idx" ON "Alert"("incidentId");

-- The causes of earlier alerts were not stored, so each becomes an incident of its own.
INSERT INTO "AlertIncident" ("id", "clusterId", "openedAt", "closedAt", "isSettled", "acknowledgedAt", "acknowledgedBy")
SELECT "id", "clusterId", "raisedAt", "clearedAt", "clearedAt" IS NOT NULL, "acknowledgedAt", "acknowledgedBy" FROM "Alert";

UPDATE "Alert" SET "incidentId" = "id";

ALTER TABLE "AlertIncident" ADD CONSTRAINT "AlertIncident_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "Alert" ADD CONSTRAINT "Alert_incidentId_fkey" FOREIGN KEY ("incidentId") REFERENCES "AlertIncident"("id") ON DELETE SET NULL ON UPDATE CASCADE DEFERRABLE;
