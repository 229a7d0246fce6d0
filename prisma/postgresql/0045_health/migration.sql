ALTER TABLE "AlertChannel" ADD COLUMN "routing" JSON;

CREATE TABLE "Inspection" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "report" JSON NOT NULL,
    CONSTRAINT "Inspection_pkey" PRIMARY KEY ("clusterId"),
    CONSTRAINT "Inspection_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE TABLE "ServiceCheck" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "report" JSON NOT NULL,
    CONSTRAINT "ServiceCheck_pkey" PRIMARY KEY ("clusterId"),
    CONSTRAINT "ServiceCheck_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE TABLE "AcceptedRisk" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "key" TEXT COLLATE "C" NOT NULL,
    "severity" TEXT COLLATE "C" NOT NULL,
    "subjects" JSON NOT NULL,
    "reason" TEXT COLLATE "C" NOT NULL,
    "createdBy" TEXT COLLATE "C" NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endsAt" TIMESTAMP(3) NOT NULL,
    CONSTRAINT "AcceptedRisk_pkey" PRIMARY KEY ("clusterId", "key"),
    CONSTRAINT "AcceptedRisk_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE TABLE "ReportSchedule" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "settings" JSON NOT NULL,
    "dueAt" TIMESTAMP(3) NOT NULL,
    CONSTRAINT "ReportSchedule_pkey" PRIMARY KEY ("clusterId"),
    CONSTRAINT "ReportSchedule_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE TABLE "HealthReport" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "content" JSON NOT NULL,
    CONSTRAINT "HealthReport_pkey" PRIMARY KEY ("id"),
    CONSTRAINT "HealthReport_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE INDEX "HealthReport_clusterId_createdAt_idx" ON "HealthReport"("clusterId", "createdAt");

CREATE TABLE "ClusterThreshold" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "kind" TEXT COLLATE "C" NOT NULL,
    "threshold" DOUBLE PRECISION NOT NULL,
    CONSTRAINT "ClusterThreshold_pkey" PRIMARY KEY ("clusterId", "kind"),
    CONSTRAINT "ClusterThreshold_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE TABLE "StackTrace" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "alias" TEXT COLLATE "C" NOT NULL,
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "content" JSON NOT NULL,
    CONSTRAINT "StackTrace_pkey" PRIMARY KEY ("id"),
    CONSTRAINT "StackTrace_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE INDEX "StackTrace_clusterId_createdAt_idx" ON "StackTrace"("clusterId", "createdAt");
