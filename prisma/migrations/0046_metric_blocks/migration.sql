-- Background jobs fill both tables, so that the start does not wait for them.
CREATE TABLE "MetricBlock" (
    "clusterId" TEXT NOT NULL,
    "alias" TEXT NOT NULL,
    "resolutionS" INTEGER NOT NULL,
    "at" BIGINT NOT NULL,
    "lastAt" BIGINT NOT NULL,
    "content" BLOB NOT NULL,
    CONSTRAINT "MetricBlock_pkey" PRIMARY KEY ("clusterId", "alias", "resolutionS", "at"),
    CONSTRAINT "MetricBlock_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE INDEX "MetricBlock_resolutionS_at_idx" ON "MetricBlock"("resolutionS", "at");

CREATE TABLE "AuditRange" (
    "firstId" INTEGER NOT NULL,
    "lastId" INTEGER NOT NULL,
    "names" TEXT NOT NULL,
    CONSTRAINT "AuditRange_pkey" PRIMARY KEY ("lastId")
);
