ALTER TABLE "AlertChannel" ADD COLUMN "routing" JSONB;

CREATE TABLE "Inspection" (
    "clusterId" TEXT NOT NULL,
    "report" JSONB NOT NULL,
    PRIMARY KEY ("clusterId"),
    CONSTRAINT "Inspection_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "ServiceCheck" (
    "clusterId" TEXT NOT NULL,
    "report" JSONB NOT NULL,
    PRIMARY KEY ("clusterId"),
    CONSTRAINT "ServiceCheck_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "AcceptedRisk" (
    "clusterId" TEXT NOT NULL,
    "key" TEXT NOT NULL,
    "severity" TEXT NOT NULL,
    "subjects" JSONB NOT NULL,
    "reason" TEXT NOT NULL,
    "createdBy" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endsAt" DATETIME NOT NULL,
    PRIMARY KEY ("clusterId", "key"),
    CONSTRAINT "AcceptedRisk_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "ReportSchedule" (
    "clusterId" TEXT NOT NULL,
    "settings" JSONB NOT NULL,
    "dueAt" DATETIME NOT NULL,
    PRIMARY KEY ("clusterId"),
    CONSTRAINT "ReportSchedule_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "HealthReport" (
    "id" TEXT NOT NULL,
    "clusterId" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "content" JSONB NOT NULL,
    PRIMARY KEY ("id"),
    CONSTRAINT "HealthReport_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE INDEX "HealthReport_clusterId_createdAt_idx" ON "HealthReport"("clusterId", "createdAt");

CREATE TABLE "ClusterThreshold" (
    "clusterId" TEXT NOT NULL,
    "kind" TEXT NOT NULL,
    "threshold" REAL NOT NULL,
    PRIMARY KEY ("clusterId", "kind"),
    CONSTRAINT "ClusterThreshold_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "StackTrace" (
    "id" TEXT NOT NULL,
    "clusterId" TEXT NOT NULL,
    "alias" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "content" JSONB NOT NULL,
    PRIMARY KEY ("id"),
    CONSTRAINT "StackTrace_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE INDEX "StackTrace_clusterId_createdAt_idx" ON "StackTrace"("clusterId", "createdAt");
