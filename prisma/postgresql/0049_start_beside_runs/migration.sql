-- A start can overlap an exclusive run. The engine decides which ones, in the transaction that queues either.
DROP INDEX "Run_one_active_per_cluster";
CREATE UNIQUE INDEX "Run_one_active_per_cluster" ON "Run"("clusterId") WHERE "status" IN ('queued', 'running', 'cancelling') AND "lane" NOT IN ('background', 'auxiliary') AND "kind" <> 'start';
CREATE UNIQUE INDEX "Run_one_urgent_per_cluster" ON "Run"("clusterId") WHERE "status" IN ('queued', 'running', 'cancelling') AND "lane" = 'urgent';
