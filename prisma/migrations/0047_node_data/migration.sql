CREATE TABLE "NodeData" (
    "clusterId" TEXT NOT NULL,
    "alias" TEXT NOT NULL,
    "record" JSONB NOT NULL,

    PRIMARY KEY ("clusterId", "alias"),
    CONSTRAINT "NodeData_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "RunObservation" (
    "runId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "value" JSONB NOT NULL,

    PRIMARY KEY ("runId", "name"),
    CONSTRAINT "RunObservation_runId_fkey" FOREIGN KEY ("runId") REFERENCES "Run" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
