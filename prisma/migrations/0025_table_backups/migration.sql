ALTER TABLE "Run" ADD COLUMN "lane" TEXT NOT NULL DEFAULT 'exclusive';

-- An exclusive run is in both indexes, so only a background run and an urgent run can overlap.
DROP INDEX "Run_one_active_per_cluster";
CREATE UNIQUE INDEX "Run_one_active_per_cluster" ON "Run"("clusterId") WHERE "status" IN ('queued', 'running', 'cancelling') AND "lane" <> 'background';
CREATE UNIQUE INDEX "Run_one_background_per_cluster" ON "Run"("clusterId") WHERE "status" IN ('queued', 'running', 'cancelling') AND "lane" <> 'urgent';

CREATE TABLE "BackupPolicy" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "enabled" BOOLEAN NOT NULL DEFAULT true,
    "selection" JSONB NOT NULL,
    "includeSettings" BOOLEAN NOT NULL DEFAULT true,
    "nodeAlias" TEXT NOT NULL,
    "directory" TEXT NOT NULL,
    "cron" TEXT,
    "timeZone" TEXT NOT NULL,
    "nextBackupAt" DATETIME,
    "keepDaily" INTEGER NOT NULL,
    "keepWeekly" INTEGER NOT NULL,
    "keepMonthly" INTEGER NOT NULL,
    "drillCron" TEXT,
    "nextDrillAt" DATETIME,
    "offsiteTargetId" TEXT,
    "lastRunId" TEXT,
    "startError" JSONB,
    "scheduledSince" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "createdBy" TEXT NOT NULL,
    CONSTRAINT "BackupPolicy_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE UNIQUE INDEX "BackupPolicy_clusterId_name_key" ON "BackupPolicy"("clusterId", "name");

CREATE TABLE "RestorePoint" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "policyId" TEXT,
    "runId" TEXT,
    "status" TEXT NOT NULL DEFAULT 'verified',
    "hostId" TEXT NOT NULL,
    "nodeAlias" TEXT NOT NULL,
    "path" TEXT NOT NULL,
    "serverVersion" TEXT NOT NULL,
    "databases" JSONB NOT NULL,
    "hasSettings" BOOLEAN NOT NULL,
    "manifestSha256" TEXT NOT NULL,
    "sizeBytes" BIGINT NOT NULL,
    "newBytes" BIGINT NOT NULL,
    "pinned" BOOLEAN NOT NULL DEFAULT false,
    "takenAt" DATETIME NOT NULL,
    "createdBy" TEXT NOT NULL,
    CONSTRAINT "RestorePoint_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE,
    CONSTRAINT "RestorePoint_policyId_fkey" FOREIGN KEY ("policyId") REFERENCES "BackupPolicy" ("id") ON DELETE SET NULL ON UPDATE CASCADE
);
CREATE INDEX "RestorePoint_clusterId_takenAt_idx" ON "RestorePoint"("clusterId", "takenAt");
CREATE INDEX "RestorePoint_policyId_takenAt_idx" ON "RestorePoint"("policyId", "takenAt");

CREATE TABLE "RestoreDrill" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "policyId" TEXT,
    "restorePointId" TEXT,
    "runId" TEXT,
    "databases" JSONB NOT NULL,
    "status" TEXT NOT NULL DEFAULT 'running',
    "report" JSONB,
    "startedAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endedAt" DATETIME,
    CONSTRAINT "RestoreDrill_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "RestoreDrill_clusterId_startedAt_idx" ON "RestoreDrill"("clusterId", "startedAt");

CREATE TABLE "KnownDatabases" (
    "clusterId" TEXT NOT NULL PRIMARY KEY,
    "databases" JSONB NOT NULL,
    "checkedAt" DATETIME NOT NULL,
    CONSTRAINT "KnownDatabases_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
