ALTER TABLE "Alert" ADD COLUMN "withheld" BOOLEAN NOT NULL DEFAULT false;

CREATE TABLE "Announcement" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "channelId" TEXT NOT NULL,
    "content" JSONB NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "nextAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "deliveredAt" DATETIME,
    "givenUpAt" DATETIME,
    "lastError" TEXT,
    CONSTRAINT "Announcement_channelId_fkey" FOREIGN KEY ("channelId") REFERENCES "AlertChannel" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "Announcement_deliveredAt_givenUpAt_nextAt_idx" ON "Announcement"("deliveredAt", "givenUpAt", "nextAt");

CREATE TABLE "AlertSilence" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT,
    "rule" TEXT,
    "subject" TEXT,
    "reason" TEXT NOT NULL,
    "createdBy" TEXT NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "endsAt" DATETIME NOT NULL,
    CONSTRAINT "AlertSilence_clusterId_fkey" FOREIGN KEY ("clusterId") REFERENCES "Cluster" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE INDEX "AlertSilence_endsAt_idx" ON "AlertSilence"("endsAt");

CREATE TABLE "SyslogReceiver" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "enabled" BOOLEAN NOT NULL,
    "host" TEXT NOT NULL,
    "port" INTEGER NOT NULL,
    "tls" BOOLEAN NOT NULL,
    "ca" TEXT NOT NULL DEFAULT '',
    "clientCert" TEXT NOT NULL DEFAULT '',
    "clientKeySealed" TEXT,
    "sentId" INTEGER NOT NULL,
    "unfinished" JSONB NOT NULL,
    "lastSentAt" DATETIME,
    "lastError" TEXT
);
