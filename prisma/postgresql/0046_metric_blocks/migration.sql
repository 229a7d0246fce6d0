-- Background jobs fill both tables, so that the start does not wait for them.
CREATE TABLE "MetricBlock" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "alias" TEXT COLLATE "C" NOT NULL,
    "resolutionS" INTEGER NOT NULL,
    "at" BIGINT NOT NULL,
    "lastAt" BIGINT NOT NULL,
    "content" BYTEA NOT NULL,
    CONSTRAINT "MetricBlock_pkey" PRIMARY KEY ("clusterId", "alias", "resolutionS", "at"),
    CONSTRAINT "MetricBlock_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE
);

CREATE INDEX "MetricBlock_resolutionS_at_idx" ON "MetricBlock"("resolutionS", "at");

CREATE TABLE "AuditRange" (
    "firstId" INTEGER NOT NULL,
    "lastId" INTEGER NOT NULL,
    "names" TEXT COLLATE "C" NOT NULL,
    CONSTRAINT "AuditRange_pkey" PRIMARY KEY ("lastId")
);
