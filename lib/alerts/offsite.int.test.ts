// @needs hosts=0
import { expect, test } from 'vitest';
import { db } from '@/lib/platform/db/client';
import { offsiteStates, startDueCopies } from '@/lib/table-backups/policies/offsite';
import { newPoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { policyInput } from '@/lib/testing/table-backups';
import type { Scene } from './checks/check';
import { checks, standardRule } from './checks/list';

withDatabase();
const hour = (count: number) => new Date(Date.UTC(2020, 0, 1) + count * 3_600_000);

test('a copy that cannot start is retried later, and newer backups do not reset the alert', async () => {
  const clusterId = await newCluster();
  const policy = { ...policyInput({ offsiteTargetId: 'gone' }), selection: [] };
  await db().backupPolicy.create({ data: { ...policy, id: 'p', clusterId, createdBy: 'anna' } });
  await newPoint(clusterId, 'p', hour(0));
  const triedAt = async (count: number) => {
    await startDueCopies(hour(count));
    return (await offsiteStates())[0]?.attempt?.at;
  };
  expect([await triedAt(1), await triedAt(1.25), await triedAt(1.5)]).toEqual(
    [1, 1, 1.5].map((at) => +hour(at)),
  );
  const pendingPointId = await newPoint(clusterId, 'p', hour(1.6));
  expect(await triedAt(1.75)).toBe(+hour(1.75));
  const offsite = await offsiteStates(clusterId);
  expect(offsite).toMatchObject([
    { pendingPointId, attempt: { status: 'failed', error: { en: expect.any(String) } } },
  ]);
  const alertAt = (count: number) =>
    checks['offsite-behind'].judge(
      { facts: { offsite }, now: +hour(count) } as Scene,
      standardRule('offsite-behind'),
    )[0]?.state;
  expect([alertAt(11.9), alertAt(12)]).toEqual(['good', 'bad']);
});

test('a failed copy is reported for its policy until a copy succeeds', () => {
  const stateOf = (status?: string) => {
    const offsite = [status ? { pendingPointId: 'p', attempt: { status, runId: 'r' } } : {}];
    return checks['offsite-behind'].judge(
      { facts: { offsite }, now: 0 } as Scene,
      standardRule('offsite-behind'),
    )[0]?.state;
  };
  expect([stateOf('failed'), stateOf('running'), stateOf()]).toEqual(['bad', 'between', 'good']);
});
