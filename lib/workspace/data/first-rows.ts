import 'server-only';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { noDataNode } from '@/lib/cluster/time-partitions/read';
import { closeAfter } from '@/lib/core/async/closing';
import { holdsData } from '@/lib/core/topology/roles';
import { workingNodes } from '@/lib/monitoring/status/working-nodes';
import { failedWith } from '@/lib/platform/audit/failure';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { topRows } from '@/lib/protocols/dolphindb/tables';
import type { DdbValue } from '@/lib/protocols/dolphindb/value';
import { queryAccount, type Requester } from '@/lib/workspace/query/own-account';
import type { TableRef } from './types';

const PREVIEW_ROWS = 100;

/** Returns the first rows of a table as the user's query account sees them, and audits the read. */
export async function firstRows(
  clusterId: string,
  table: TableRef,
  requester: Requester,
  actor: Actor,
): Promise<DdbValue> {
  const { name } = await resolveCluster(clusterId);
  const { own, connect } = await queryAccount(clusterId, requester);
  const details = { database: table.database, table: table.name, ...(own && { account: own.user }) };
  const record: AuditRecord = { action: 'data.read', ...about('cluster', clusterId, name), details };
  try {
    const node = (await workingNodes(clusterId)).find(holdsData);
    if (!node) throw noDataNode();
    const rows = await closeAfter(await connect(node), (session) =>
      topRows(session, table, PREVIEW_ROWS, { timeoutMs: 10_000 }),
    );
    await writeAudit(db(), actor, record);
    return rows;
  } catch (error) {
    await writeAudit(db(), actor, failedWith(record, error));
    throw error;
  }
}
