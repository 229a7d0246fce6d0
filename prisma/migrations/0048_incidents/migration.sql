CREATE TABLE "AlertIncident" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT,
    "openedAt" DATETIME NOT NULL,
    "closedAt" DATETIME,
    "isSettled" BOOLEAN NOT NULL DEFAULT false,
    "acknowledgedAt" DATETIME,
    "acknowledgedBy" TEXT,
    "course" JSONB,

    CONSTRAINT "AlertIncident_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE
);

ALTER TABLE "Alert" ADD COLUMN "incidentId" TEXT REFERENCES "AlertIncident"("id") ON DELETE SET NULL ON UPDATE CASCADE;

CREATE INDEX "AlertIncident_closedAt_idx" ON "AlertIncident"("closedAt");

CREATE INDEX "AlertIncident_clusterId_openedAt_idx" ON "AlertIncident"("clusterId", "openedAt");

CREATE INDEX "Alert_incidentId_idx" ON "Alert"("incidentId");

-- The causes of earlier alerts were not stored, so each becomes an incident of its own.
INSERT INTO "AlertIncident" ("id", "clusterId", "openedAt", "closedAt", "isSettled", "acknowledgedAt", "acknowledgedBy")
SELECT "id", "clusterId", "raisedAt", "clearedAt", "clearedAt" IS NOT NULL, "acknowledgedAt", "acknowledgedBy" FROM "Alert";

UPDATE "Alert" SET "incidentId" = "id";
