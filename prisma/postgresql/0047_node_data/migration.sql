CREATE TABLE "NodeData" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "alias" TEXT COLLATE "C" NOT NULL,
    "record" JSON NOT NULL,

    CONSTRAINT "NodeData_pkey" PRIMARY KEY ("clusterId","alias")
);

CREATE TABLE "RunObservation" (
    "runId" TEXT COLLATE "C" NOT NULL,
    "name" TEXT COLLATE "C" NOT NULL,
    "value" JSON NOT NULL,

    CONSTRAINT "RunObservation_pkey" PRIMARY KEY ("runId","name")
);

ALTER TABLE "NodeData" ADD CONSTRAINT "NodeData_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;

ALTER TABLE "RunObservation" ADD CONSTRAINT "RunObservation_runId_fkey" FOREIGN KEY ("runId") REFERENCES "Run"("id") ON DELETE CASCADE ON UPDATE CASCADE DEFERRABLE;
