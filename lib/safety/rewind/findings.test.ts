import { expect, test } from 'vitest';
import { accountsUndone, dataUnchecked, dataWritten, editsUndone, grantsUndone, nodesRan } from './findings';
import { jobsLost } from './jobs';

test.each([
  ['verify-needed', 'back up the listed tables'],
  ['running', 'export the listed tables'],
  ['rolling-back', 'export the listed tables'],
])('with an upgrade that is %s, a rollback advises only what Deck allows: %s', (upgradeState, advice) => {
  const { remedy } = dataWritten({ plan: { kind: 'upgrade-rollback' }, upgradeState }, []);
  expect(remedy.en).toContain(advice);
});

const changes = [{ subject: 'a', detail: 'new' }];
const runOf = (kind: string) => ({ plan: { kind }, restores: false });

test.each([
  ['SETUP-HA-WRITTEN', 'error', 'word', () => dataWritten(runOf('setup'), changes)],
  ['RESTORE-UNCHECKED', 'error', 'word', () => dataUnchecked(runOf('restore'), changes, [])],
  ['RESTORE-EDITS', 'warning', 'read', () => editsUndone(changes)],
  ['RESTORE-ACCOUNTS', 'warning', 'read', () => accountsUndone(changes)],
  ['RESTORE-TOKENS-CATALOGS', 'warning', 'read', () => grantsUndone(changes)],
])('%s (%s) needs a confirmation (%s) that covers what is undone', (rule, severity, accept, find) => {
  expect(find()).toMatchObject({ rule, severity, accept, covers: expect.arrayContaining(['a']) });
});

test.each([
  ['upgrade-rollback', 'ROLLBACK-ANEW'],
  ['restore', 'RESTORE-ANEW'],
])('if nodes have run since their stop, no confirmation lets the %s continue', (kind, code) => {
  const { rule, severity, accept } = nodesRan(runOf(kind), ['d1']);
  expect([rule, severity, accept]).toEqual([code, 'error', undefined]);
});

test.each([
  [['old'], []],
  [['old', 'new'], [{ rule: 'RESTORE-NEW-JOBS', accept: 'read', covers: ['d1: new'] }]],
])('of the jobs %j, a restore asks about those that are newer than the backup', (now, expected) => {
  expect(jobsLost([['d1', ['old']]], [['d1', now]])).toMatchObject(expected);
});
