import 'server-only';
import { dequal } from 'dequal';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import type { WorkState } from './types';

export interface StoredWork extends WorkState {
  alias: string;
  /** The run that last stopped the node or found its work missing. */
  runId: string;
}

export const NOTHING: WorkState = { expected: [], missing: [] };

export async function storedWork(clusterId: string, alias?: string): Promise<StoredWork[]> {
  const rows = await db().nodeWork.findMany({ where: { clusterId, alias }, orderBy: { alias: 'asc' } });
  return rows.map((row) => ({ ...(row.state as unknown as WorkState), alias: row.alias, runId: row.runId }));
}

/** Changes a node's state in one transaction, because runs, the periodic check and users all write it. An empty state is deleted. */
export function updateWork(
  clusterId: string,
  alias: string,
  change: (state: WorkState) => WorkState,
  runId?: string,
): Promise<void> {
  return db().$transaction(async (tx) => {
    const where = { clusterId_alias: { clusterId, alias } };
    const row = await tx.nodeWork.findUnique({ where });
    const state = change((row?.state as WorkState | undefined) ?? NOTHING);
    const data = { runId: runId ?? row?.runId ?? '', state: json(state) };
    if (state.expected.length + state.missing.length === 0 && !state.scriptError)
      await tx.nodeWork.deleteMany({ where: { clusterId, alias } });
    else if (!dequal(data.state, row?.state))
      await tx.nodeWork.upsert({ where, create: { clusterId, alias, ...data }, update: data });
  });
}
