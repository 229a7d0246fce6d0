CREATE TABLE "ReplicaCheck" (
    "clusterId" TEXT NOT NULL PRIMARY KEY,
    "dueAt" DATETIME NOT NULL,
    "report" JSONB NOT NULL,
    CONSTRAINT "ReplicaCheck_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "RebalanceBatch" (
    "runId" TEXT NOT NULL,
    "number" INTEGER NOT NULL,
    "moves" JSONB NOT NULL,

    PRIMARY KEY ("runId", "number"),
    CONSTRAINT "RebalanceBatch_runId_fkey" FOREIGN KEY ("runId") REFERENCES "Run" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
