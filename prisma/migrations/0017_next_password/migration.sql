ALTER TABLE "Cluster" ADD COLUMN "nextPasswordSealed" TEXT;
