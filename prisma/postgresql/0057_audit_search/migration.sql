-- A background job fills the table again, so that the start does not wait for it.
DROP TABLE "AuditRange";

CREATE TABLE "AuditRange" (
    "firstId" INTEGER NOT NULL,
    "lastId" INTEGER NOT NULL,
    "wording" TEXT COLLATE "C" NOT NULL,
    "words" TEXT COLLATE "C" NOT NULL,
    "lines" TEXT COLLATE "C" NOT NULL,
    "entries" TEXT COLLATE "C" NOT NULL,
    CONSTRAINT "AuditRange_pkey" PRIMARY KEY ("firstId")
);
