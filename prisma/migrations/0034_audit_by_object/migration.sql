-- Users with roles on single clusters see only the entries about those clusters.
CREATE INDEX "AuditEntry_objectId_idx" ON "AuditEntry"("objectId");
