// @needs hosts=0
import { expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { auditedStart } from '@/lib/operations/review/asked';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { asUser } from '@/lib/testing/saves';
import { approveRequest } from './decide';

const { scene, request, setRules, runs } = withStubbedRestart();

const start = ({ userId = '' }: Actor, fields: object, input = {}) =>
  asUser(userId, 'startOperation', {
    kind: 'restart',
    input: { clusterId: scene.clusterId, ...input },
    ...fields,
  });

async function entries() {
  for (const { id } of await runs()) await ended(id);
  const where = { objectId: scene.clusterId, action: { not: 'change.rules' } };
  return db().auditEntry.findMany({ where, orderBy: { id: 'asc' } });
}

test('a start is begun, names its parameters, and shares its note with the end', async () => {
  await start(scene.olga, { note: 'CHG-1' }, { startAgents: true });
  expect(await entries()).toMatchObject([
    { action: 'run.create', outcome: 'begun', details: { note: 'CHG-1', parameters: { startAgents: true } } },
    { action: 'run.succeeded', outcome: 'ok', details: { note: 'CHG-1' } },
  ]);
});

test('a run that starts after an approval has the note of its request', async () => {
  await setRules({ approval: true });
  await approveRequest(await request({ ...scene.olga, note: 'CHG-2' }), { ...scene.otto, note: 'Go ahead' });
  const notes = (await entries()).map(({ action, details }) => [action, (details as { note: string }).note]);
  expect(notes).toEqual([
    ['change.request', 'CHG-2'],
    ['change.approve', 'CHG-2'],
    ['run.create', 'CHG-2'],
    ['change.started', 'CHG-2'],
    ['run.succeeded', 'CHG-2'],
  ]);
});

test.each([
  ['a blocker', 'BLOCKED', {}],
  ['a freeze', 'CHANGE-FROZEN', {}],
  ['an override by an operator', 'CHANGE-OVERRIDE-FORBIDDEN', { overrideReason: 'Urgent' }],
  ['an outdated review', expect.any(String), { basis: 'old' }],
  ['a start time in the past', expect.any(String), { startAt: '2020-01-01T00:00:00Z' }],
])('a start that is refused for %s has one entry', async (_, code, fields) => {
  await setRules(tradingHours);
  if (code === 'BLOCKED') scene.stub.findings = [finding.error(code, { en: 'No.', zh: '不行。' })];
  expect(await outcome(start(scene.olga, { ...fields, note: 'CHG-3' }))).toEqual(code);
  expect(await entries()).toMatchObject([
    {
      action: 'run.create',
      outcome: 'refused',
      details: { code, note: 'CHG-3', reason: { en: expect.any(String) } },
    },
  ]);
});

test.each([
  [{ severity: 'error' }, 'It is away.'],
  [{ severity: 'warning', accept: 'word' }, 'The review was not confirmed. It is away.'],
])('a refused start tells a blocker from a missing confirmation: %o', async (kind, en) => {
  scene.stub.findings = [{ rule: 'AWAY', message: { en: 'It is away.', zh: '不可用。' }, ...kind }];
  expect(await outcome(start(scene.olga, {}))).toBe('AWAY');
  expect(await entries()).toMatchObject([{ details: { code: 'AWAY', reason: { en } } }]);
});

test('the parameters of a start are masked and bounded', () => {
  const asked = auditedStart({
    password: 'hush-1',
    settings: [{ name: 'metricsToken', value: 'hush-2' }],
    documents: [{ text: 'hush-3' }],
    chunkIds: Array(5000).fill('0123456789'),
  });
  expect(asked?.details).toMatchObject({ parameters: { password: '***', settings: [{ value: '***' }] } });
  expect(JSON.stringify(asked)).not.toContain('hush');
  expect(JSON.stringify(asked).length).toBeLessThan(3000);
});
