CREATE TABLE "ChangePolicy" (
    "clusterId" TEXT NOT NULL PRIMARY KEY,
    "rules" JSONB NOT NULL,
    "unlockedUntil" DATETIME,
    CONSTRAINT "ChangePolicy_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "ChangeRequest" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "operation" TEXT NOT NULL,
    "title" JSONB NOT NULL,
    "state" TEXT NOT NULL,
    "payloadSealed" TEXT,
    "reviewed" JSONB NOT NULL,
    "note" TEXT NOT NULL DEFAULT '',
    "requester" JSONB NOT NULL,
    "approver" JSONB,
    "approvedAt" DATETIME,
    "closedBy" TEXT,
    "comment" TEXT NOT NULL DEFAULT '',
    "override" JSONB,
    "startAt" DATETIME,
    "expiresAt" DATETIME NOT NULL,
    "runId" TEXT,
    "error" JSONB,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endedAt" DATETIME,
    CONSTRAINT "ChangeRequest_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE INDEX "ChangeRequest_state_idx" ON "ChangeRequest"("state");

CREATE INDEX "ChangeRequest_clusterId_createdAt_idx" ON "ChangeRequest"("clusterId", "createdAt");
