// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { scheduleState } from '@/lib/operations/metadata-backup/schedule-state';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { startFailureOf } from '@/lib/operations/metadata-backup/start-failures';
import { db } from '@/lib/platform/db/client';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { takeDueBackups } from './metadata-backups';
import { saveBackupSettings } from './save-schedule';
import * as start from './start';

const text = { en: 'The host is silent.', zh: '主机无响应。' };
const second = (count: number) => new Date(Date.UTC(2030, 0, 1) + count * 1000);
const failWith = (code: string) =>
  vi.spyOn(start, 'startScheduled').mockRejectedValue(new AppError(code, text));
let clusterId: string;

const schedule = (enabled: boolean) =>
  saveBackupSettings(clusterId, BackupSettings.parse({ enabled }), { userName: 'anna' });

withDatabase();
beforeEach(async () => {
  clusterId = await newCluster();
  await schedule(true);
});
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

test('a failure to start is stored, and retried after a minute or when the clock was set back', async () => {
  failWith('SSH-TIMEOUT');
  const times = [];
  for (const at of [0, 59, 60, -3600]) {
    await takeDueBackups(second(at));
    const row = await db().setting.findUnique({ where: { key: `backup-start-failure:${clusterId}` } });
    times.push(row?.value);
  }
  expect(times).toMatchObject([{ times: 1 }, { times: 1 }, { times: 2 }, { times: 3 }]);
  expect(await scheduleState(clusterId)).toMatchObject({ refused: { times: 3, code: 'SSH-TIMEOUT', text } });
});

test.each(['RUN-ACTIVE', 'CHANGE-FROZEN'])('%s is a wait, not a failure', async (code) => {
  const started = failWith(code);
  await takeDueBackups(second(0));
  expect(started).toHaveBeenCalledOnce();
  expect(await startFailureOf(clusterId)).toBeUndefined();
});

test.each([
  ['the schedule is turned off', () => schedule(false)],
  ['the cluster is deleted', () => db().cluster.deleteMany()],
  [
    'a backup starts',
    async () =>
      vi.spyOn(start, 'startScheduled').mockImplementation(async (_operation, _input, advance) => {
        await advance?.(db());
        return 'run';
      }),
  ],
])('the failure is cleared when %s', async (_name, change) => {
  failWith('SSH-TIMEOUT');
  await takeDueBackups(second(0));
  expect(await startFailureOf(clusterId)).toBeDefined();
  await change();
  await takeDueBackups(second(60));
  expect(await startFailureOf(clusterId)).toBeUndefined();
});
