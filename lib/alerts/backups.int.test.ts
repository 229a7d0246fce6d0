// @needs hosts=0
import { beforeEach, expect, test } from 'vitest';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { takeDueBackups } from '@/lib/table-backups/policies/metadata-backups';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { openAlerts } from '@/lib/testing/alerts/open-alerts';
import { statusWith } from '@/lib/testing/alerts/scene';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { Evaluator } from './evaluator';

const anna = { userName: 'anna' };
const hour = 3_600_000;
const plan = json({ version: 1, kind: 'scheduled-backup', title: { en: '', zh: '' }, stages: [] });
let clusterId: string;
let now: number;
let evaluator: Evaluator;

withDatabase();
beforeEach(async () => {
  await db().cluster.deleteMany();
  await db().setting.deleteMany();
  clusterId = await newCluster();
  now = Date.now();
  evaluator = new Evaluator(
    () => statusWith(clusterId, {}, now),
    () => now,
  );
});

const schedule = (enabled: boolean) =>
  saveBackupSettings(clusterId, BackupSettings.parse({ enabled, everyHours: 6 }), anna);

/** Creates a scheduled backup that finishes now. */
async function backup(status: string): Promise<string> {
  const error = {
    code: 'SSH-TIMEOUT',
    text: { en: 'The host is silent.', zh: '主机无响应。' },
    seen: '',
  };
  const { id } = await db().run.create({
    data: {
      clusterId,
      kind: 'scheduled-backup',
      plan,
      status,
      requestedBy: 'schedule',
      createdAt: new Date(now - 60_000),
      endedAt: new Date(now),
      ...(status === 'failed' && { error }),
    },
  });
  return id;
}

/** Evaluates at Deck's rate for three minutes and returns the open alerts. */
async function watch(): Promise<string[]> {
  for (let i = 0; i < 36; i++) {
    now += 5000;
    await evaluator.evaluate(clusterId);
  }
  return (await openAlerts()).map(({ rule, message }) => `${rule}: ${message.en}`);
}
const failed = 'backup-missing: The last scheduled backup failed. The host is silent.';

test('a failed scheduled backup raises one alert, which stays open through later runs until one succeeds', async () => {
  await schedule(true);
  await backup('succeeded');
  expect(await watch()).toEqual([]);
  await backup('failed');
  expect(await watch()).toEqual([failed]);
  const next = await backup('running');
  expect(await watch()).toEqual([failed]);
  await db().run.update({ where: { id: next }, data: { status: 'cancelled' } });
  expect(await watch()).toEqual([failed]);
  await backup('failed');
  expect(await watch()).toEqual([failed]);
  expect(await db().alert.count({ where: { clusterId } })).toBe(1);
  await backup('succeeded');
  expect(await watch()).toEqual([]);
});

test('a schedule with no successful backup for twice its interval raises an alert, which clears when it is disabled', async () => {
  await schedule(true);
  now += 11.5 * hour;
  expect(await watch()).toEqual([]);
  now += hour;
  expect(await watch()).toEqual([
    expect.stringMatching(/^backup-missing: No scheduled backup has succeeded/),
  ]);
  await schedule(false);
  expect(await watch()).toEqual([]);
});

test('a scheduled backup that cannot start raises an alert long before it is overdue', async () => {
  await schedule(true);
  for (let i = 0; i < 2; i++) await takeDueBackups(new Date(now + i * 60_000));
  expect(await watch()).toEqual([]);
  await takeDueBackups(new Date(now));
  expect(await watch()).toEqual([expect.stringMatching(/^backup-missing: .* is due but cannot start\./)]);
});
