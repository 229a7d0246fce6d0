ALTER TABLE "Cluster" ADD COLUMN "disabledAccounts" JSONB;
