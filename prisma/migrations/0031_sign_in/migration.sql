ALTER TABLE "User" ADD COLUMN "source" TEXT NOT NULL DEFAULT 'local';

CREATE TABLE "SignInProvider" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "enabled" BOOLEAN NOT NULL,
    "config" JSONB NOT NULL,
    "secretSealed" TEXT,
    "checkedAt" DATETIME,
    "checkError" JSONB
);

CREATE TABLE "ExternalIdentity" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "subject" TEXT NOT NULL,
    "groupNames" JSONB NOT NULL,
    "refreshTokenSealed" TEXT,
    "confirmedAt" DATETIME NOT NULL,
    "removedAt" DATETIME,
    CONSTRAINT "ExternalIdentity_id_fkey" FOREIGN KEY ("id") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE UNIQUE INDEX "ExternalIdentity_subject_key" ON "ExternalIdentity"("subject");

CREATE TABLE "TwoFactor" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "secretSealed" TEXT NOT NULL,
    "lastStep" INTEGER NOT NULL,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP,
    CONSTRAINT "TwoFactor_id_fkey" FOREIGN KEY ("id") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

CREATE TABLE "RecoveryCode" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    CONSTRAINT "RecoveryCode_userId_fkey" FOREIGN KEY ("userId") REFERENCES "TwoFactor" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
