// @needs hosts=0
import { expect, test } from 'vitest';
import { pinHolder } from '@/lib/partitions/loss/pin';
import { db } from '@/lib/platform/db/client';
import { deletePoint } from '@/lib/table-backups/backup/delete';
import { pinReason } from '@/lib/table-backups/restore-points/pin-note';
import { pinReasons } from '@/lib/table-backups/restore-points/pins';
import { getPoint } from '@/lib/table-backups/restore-points/store';
import { newPoint } from '@/lib/testing/restore-point-files';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { deletePolicy, pinPoint } from './policies';

withDatabase();

const ada = { userName: 'ada', role: 'administrator' } as const;
const olga = { userName: 'olga', role: 'operator' } as const;
const DROPPED = 'the data before 2026-01-01 that was dropped from dfs://a';
const FORBIDDEN = { code: 'AUTH-FORBIDDEN', text: { en: expect.stringContaining(DROPPED) } };

async function stored() {
  const clusterId = await newCluster();
  const { id: policyId } = await db().backupPolicy.create({
    data: {
      clusterId,
      name: 'nightly',
      selection: [],
      nodeAlias: 'datanode1',
      directory: '/backups',
      timeZone: 'UTC',
      keepDaily: 1,
      keepWeekly: 0,
      keepMonthly: 0,
      createdBy: 'ada',
    },
  });
  const id = await newPoint(clusterId, policyId, new Date());
  const point = () => getPoint(clusterId, id);
  return {
    clusterId,
    policyId,
    id,
    pin: (pinned: boolean, actor: typeof ada | typeof olga, reason?: string) =>
      pinPoint(clusterId, id, pinned, actor, reason),
    reason: async () => pinReason(await point())?.en,
    async deletion() {
      const facts = { point: await point(), hostKnown: true, inUse: false, isOnlyOne: false };
      const it = { cluster: { name: 'prod' }, facts } as Parameters<typeof deletePoint.validate>[0];
      return deletePoint.validate(it).map(({ rule, message }) => `${rule} ${message.en}`);
    },
  };
}

test('a pin shows its reason, and an operator can remove it', async () => {
  const { clusterId, id, pin, reason, deletion } = await stored();
  await pin(true, ada);
  expect(await reason()).toBe('Pinned by ada without a reason.');
  await pin(true, olga, 'Audit 2026');
  expect((await pinReasons([id])).get(`${clusterId} ${id}`)?.en).toBe('Pinned by olga: “Audit 2026”.');
  expect(await deletion()).toEqual([expect.stringMatching(/^RESTORE-POINT-PINNED .*Audit 2026/)]);
  await pin(false, olga);
  expect(await reason()).toBeUndefined();
});

test('only an administrator changes a pin that a drop relies on, and a deletion still names the data', async () => {
  const { clusterId, policyId, id, pin, reason, deletion } = await stored();
  await pin(true, olga);
  const loss = { database: 'dfs://a', restorePoints: [{ id, takenAt: '', tables: ['t'], partitions: 1 }] };
  await db().$transaction((tx) => pinHolder(tx, loss, { runId: 'r', before: '2026-01-01' }, ada));
  await expect(pin(true, olga, 'Mine')).rejects.toMatchObject(FORBIDDEN);
  await pin(true, olga);
  await deletePolicy(clusterId, policyId, ada);
  await expect(pin(false, olga)).rejects.toMatchObject(FORBIDDEN);
  expect(await reason()).toBe(`Holds ${DROPPED}.`);
  await pin(false, ada);
  expect(await deletion()).toEqual([expect.stringMatching(`^RESTORE-POINT-DELETE .*${DROPPED}`)]);
  await pin(true, olga);
  await pin(false, olga);
});
