CREATE TABLE "OffsiteTarget" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "name" TEXT NOT NULL,
    "location" JSONB NOT NULL,
    "secretSealed" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
);
CREATE UNIQUE INDEX "OffsiteTarget_name_key" ON "OffsiteTarget"("name");

CREATE TABLE "OffsiteCopy" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "targetId" TEXT NOT NULL,
    "policyId" TEXT NOT NULL,
    "pointId" TEXT NOT NULL,
    "policyName" TEXT NOT NULL,
    "sourceClusterId" TEXT NOT NULL,
    "sourceName" TEXT NOT NULL,
    "serverVersion" TEXT NOT NULL,
    "databases" JSONB NOT NULL,
    "hasSettings" BOOLEAN NOT NULL,
    "manifestSha256" TEXT NOT NULL,
    "sizeBytes" BIGINT NOT NULL,
    "takenAt" DATETIME NOT NULL,
    CONSTRAINT "OffsiteCopy_targetId_fkey" FOREIGN KEY ("targetId") REFERENCES "OffsiteTarget" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE UNIQUE INDEX "OffsiteCopy_targetId_policyId_pointId_key" ON "OffsiteCopy"("targetId", "policyId", "pointId");
CREATE INDEX "OffsiteCopy_sourceClusterId_takenAt_idx" ON "OffsiteCopy"("sourceClusterId", "takenAt");

CREATE TABLE "OffsiteAttempt" (
    "policyId" TEXT NOT NULL PRIMARY KEY,
    "targetId" TEXT NOT NULL,
    "pointId" TEXT NOT NULL,
    "runId" TEXT,
    "error" JSONB,
    "at" DATETIME NOT NULL
);
