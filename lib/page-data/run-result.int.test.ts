// @needs hosts=0
import { expect, test } from 'vitest';
import { markForRestart } from '@/lib/cluster/revisions/record';
import { noteAmount } from '@/lib/partitions/drop/kept';
import { db } from '@/lib/platform/db/client';
import { declarations, operations } from '@/lib/registry/kinds';
import { registerDeclaration } from '@/lib/runs/declaration';
import { saveObservation } from '@/lib/runs/observations';
import { json } from '@/lib/runs/store';
import type { RunKind } from '@/lib/state/operation-table';
import { noteRestoredRows } from '@/lib/table-backups/restore/restored-tables';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { resultOfRun } from './run-result';

withDatabase();
for (const declaration of declarations) registerDeclaration(declaration);

const title = { en: 'Step', zh: '步骤' };

async function succeeded(
  kind: RunKind,
  action = 'none',
  args = {},
): Promise<Parameters<typeof resultOfRun>[0]> {
  const steps = [{ key: 'step', title, action, args, timeoutMs: 1 }];
  const plan = json({ version: 1, kind, title, stages: [{ key: 'stage', title, parallelism: 1, steps }] });
  const run = { clusterId: await newCluster(), kind, status: 'succeeded' as const };
  const { id } = await db().run.create({ data: { ...run, plan, requestedBy: 'anna' } });
  return { ...run, id };
}

test('every operation has a result and a next step, also if its run stored no facts', async () => {
  for (const { kind } of Object.values(operations)) {
    const result = await resultOfRun(await succeeded(kind));
    expect(result?.text.en, kind).toMatch(/\.$/);
    expect(result?.links[0].label.zh, kind).toBeTruthy();
  }
});

test('a run that failed has no result', async () => {
  expect(await resultOfRun({ ...(await succeeded('start')), status: 'failed' })).toBeUndefined();
});

test('a result names the restarts that its run has left, until they are done', async () => {
  const run = await succeeded('setup');
  const { id: runId, clusterId } = run;
  const empty = { documents: [], changes: [], restart: [] };
  await db().configRevision.create({
    data: { ...empty, clusterId, runId, number: 2, kind: 'setup', status: 'applied', author: 'anna' },
  });
  await markForRestart(db(), clusterId, 1, ['datanode1']);
  await markForRestart(db(), clusterId, 2, ['controller1', 'controller2']);
  expect((await resultOfRun(run))?.pending?.en).toBe(
    'These nodes still need a restart: controller1, controller2.',
  );
  await db().restartMark.deleteMany({ where: { clusterId, revision: 2 } });
  expect((await resultOfRun(run))?.pending).toBeUndefined();
});

test('a result names the hosts that its run skipped', async () => {
  const args = { operation: 'licence', hosts: [{ id: 'h', address: '10.0.0.3', input: {} }] };
  const result = await resultOfRun(await succeeded('licence', 'note-skipped', args));
  expect(result?.pending?.en).toBe('The run left out these hosts: 10.0.0.3.');
});

test('a restore names its tables, and their rows only if it has verified them', async () => {
  const database = 'dfs://ticks';
  const staging = 'trades_restoring_0123abcd';
  const node = {
    alias: 'datanode1',
    role: 'datanode',
    address: '10.0.0.1',
    port: 8902,
    hostId: 'h',
    dir: '/opt/ddb',
  };
  const args = { node, target: database, tables: [{ name: 'trades', staging }] };
  const run = await succeeded('table-restore', 'swap-restored-tables', args);
  expect((await resultOfRun(run))?.text.en).toBe('Deck restored 1 table.');
  await noteRestoredRows(run.id, { database, name: staging }, 1200);
  expect(await resultOfRun(run)).toMatchObject({
    text: { en: 'Deck restored 1,200 rows in 1 table.' },
    tables: [{ database, name: 'trades', rows: 1200 }],
  });
});

test('a drop names the space that it freed, unless it kept partitions', async () => {
  const run = await succeeded('drop-partitions');
  const amount = { partitions: 2, rows: 3000, hotBytes: 600, coldBytes: 100 };
  await db().$transaction((tx) => noteAmount(tx, run.id, amount));
  await saveObservation(run.id, 'drop-kept', []);
  expect((await resultOfRun(run))?.text.en).toBe(
    'Deck dropped 2 partitions with 3,000 rows, which freed about 700 B.',
  );
  await saveObservation(run.id, 'drop-kept', ['trades /20240101']);
  expect((await resultOfRun(run))?.text.en).toBe('The drop is complete.');
});
