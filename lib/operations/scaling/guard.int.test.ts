// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { guardCreate } from '@/lib/runs/guards';
import { json } from '@/lib/runs/store';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';

withDatabase();
registerOperations();

/** A move that was interrupted in this stage. */
async function interruptedIn(stage: string): Promise<string> {
  const clusterId = await newCluster();
  const plan = json({ version: 1, kind: 'setup', title: { en: 'Move', zh: '迁移' }, stages: [] });
  const data = { clusterId, kind: 'setup', status: 'failed', plan, requestedBy: 'anna' };
  const { id: runId } = await db().run.create({ data });
  const steps = ['before-backup', 'save', 'carry'];
  for (const [position, stageKey] of steps.entries()) {
    const attempt = position <= steps.indexOf(stage) ? 1 : 0;
    const key = stageKey === 'carry' ? 'carry-node@d2' : stageKey;
    await db().runStep.create({ data: { runId, key, stageKey, position, status: 'failed', attempt } });
  }
  return clusterId;
}

test('starting the cluster is blocked once a move has saved the new node addresses, until the move is recorded', async () => {
  await expect(guardCreate(await interruptedIn('before-backup'), 'start')).resolves.toBeUndefined();
  const clusterId = await interruptedIn('save');
  for (const kind of ['start', 'delete-backup'] as const)
    await expect(guardCreate(clusterId, kind)).rejects.toMatchObject({ code: 'SETUP-SWITCHED' });
  await expect(guardCreate(clusterId, 'stop')).resolves.toBeUndefined();
  const run = await db().run.findFirstOrThrow({ where: { clusterId } });
  const record = { runId: run.id, key: 'record-setup', stageKey: 'record', position: 3 };
  await db().runStep.create({ data: { ...record, status: 'succeeded', attempt: 1 } });
  await expect(guardCreate(clusterId, 'start')).resolves.toBeUndefined();
});
