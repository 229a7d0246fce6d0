// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { expect, test, vi } from 'vitest';
import { PoliciesPanel } from '@/components/table-backups/backup/policies-panel';
import { TargetForm } from '@/components/table-backups/offsite/target-form';
import { AppError } from '@/lib/core/errors/errors';
import { checkLocation } from '@/lib/table-backups/offsite-storage/check-location';
import { show } from './deck';

vi.setConfig({ testTimeout: 60_000 });
const wait = { timeout: 30_000 };
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
const press = async (name: string | RegExp) =>
  userEvent.click(await screen.findByRole('button', { name }, wait));

function showTarget(testNewOffsiteTarget: unknown) {
  const done = vi.fn();
  const { sent } = show(<TargetForm hosts={[]} clusters={[]} done={done} />, {
    testNewOffsiteTarget,
    createOffsiteTarget: {},
  });
  const values = { Name: 'vault', Endpoint: 'oss.aliyuncs.com', Bucket: 'backups', 'Access key': 'deck' };
  for (const [label, value] of Object.entries({ ...values, 'Used by': 'all', Encryption: 'off' }))
    fill(label, value);
  return { sent, done };
}

test('a target is tested before it is saved, and a wrong location shows at its field', async () => {
  const { sent, done } = showTarget(
    ({ location }: { location: never }) => checkLocation(location) && { warnings: [] },
  );
  fill('Bucket', 'backups/deck');
  await press('Save');
  await expect.poll(() => screen.getByLabelText('Bucket').getAttribute('aria-invalid'), wait).toBe('true');
  fill('Bucket', 'backups');
  await press('Save');
  await expect.poll(() => done.mock.calls.length, wait).toBe(1);
  expect(sent.map(({ name }) => name)).toEqual([
    'testNewOffsiteTarget',
    'testNewOffsiteTarget',
    'createOffsiteTarget',
  ]);
  expect(sent[2]?.input).toMatchObject({
    location: { bucket: 'backups', pathStyle: false },
    rateLimit: null,
    clusterIds: null,
    encryptionKey: null,
  });
});

test('a target that failed its test can be saved anyway, until its location changes', async () => {
  const { sent, done } = showTarget(() => {
    throw new AppError('NOT-FOUND', { en: 'No such bucket.', zh: '存储桶不存在。' });
  });
  await press('Save');
  await screen.findByRole('button', { name: 'Save anyway' }, wait);
  fill('Bucket', 'other');
  await press('Save');
  await press('Save anyway');
  await expect.poll(() => done.mock.calls.length, wait).toBe(1);
  expect(sent).toHaveLength(3);
});

test('an open policy keeps what was typed when another user changes it, and can start over', async () => {
  const place = {
    nodeAlias: 'd1',
    directory: '/backup',
    offsiteTargetId: '',
    timeZone: 'UTC',
    drillCron: '',
  };
  const kept = { keepDaily: 7, keepWeekly: 4, keepMonthly: 12 };
  const settings = {
    name: 'nightly',
    enabled: true,
    selection: [],
    includeSettings: true,
    ...place,
    ...kept,
  };
  const choices = { nodes: [], directory: '/backup', databases: [], offsiteTargets: [] };
  const panel = (cron: string) => (
    <PoliciesPanel
      clusterId="c1"
      policies={[{ id: 'p1', settings: { ...settings, cron } }]}
      choices={choices}
      mayOperate
    />
  );
  const { rerender } = show(panel('0 2 * * *'));
  await press(/nightly/);
  await press('Edit…');
  await screen.findByLabelText('Backup time', {}, wait);
  fill('Backup time', '03:08');
  rerender(panel('30 5 * * 0'));
  expect(screen.getByLabelText('Backup time')).toHaveProperty('value', '03:08');
  await press(/Start over/);
  expect(screen.getByLabelText('Backup time')).toHaveProperty('value', '05:30');
  expect(screen.getByLabelText('Back up')).toHaveProperty('value', 'weekly');
});
