-- A background job fills the table again, so that the start does not wait for it.
DROP TABLE "AuditRange";

CREATE TABLE "AuditRange" (
    "firstId" INTEGER NOT NULL,
    "lastId" INTEGER NOT NULL,
    "wording" TEXT NOT NULL,
    "words" TEXT NOT NULL,
    "lines" TEXT NOT NULL,
    "entries" TEXT NOT NULL,
    CONSTRAINT "AuditRange_pkey" PRIMARY KEY ("firstId")
);
