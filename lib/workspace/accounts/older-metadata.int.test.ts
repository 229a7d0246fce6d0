// @needs hosts=0

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { Sandbox, until } from '@/e2e/simulator/testing/cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { accessEntries } from '@/lib/protocols/dolphindb/access-entries';
import { fromServerText } from '@/lib/protocols/dolphindb/errors';
import { type DdbArg, type DdbSession, openSession } from '@/lib/protocols/dolphindb/session';
import { dictionary } from '@/lib/protocols/dolphindb/values';
import type { OlderAccounts } from '@/lib/runs/action';
import { combineHooks } from '@/lib/runs/hooks';
import { registerAction } from '@/lib/runs/registry';
import { outcome } from '@/lib/testing/outcome';
import { freshDatabase, newCluster } from '@/lib/testing/runs/database';
import { disabledRecords, saveRecord } from './disabled-record';
import { olderAccountsRule } from './older-metadata';
import { noteOwed, owedNames } from './owed';
import { withdrawalRound } from './owed-job';

const SITE = { host: '127.0.47.33', port: 8848 };
const PASSWORD = 'First-pw-1';
const TAKEN = new Date('2025-06-01');
const BEFORE = new Date('2025-05-01');
const AFTER = new Date('2025-07-01');
const POINT: OlderAccounts = { from: 'point', point: { id: 'point', hostId: 'host', path: '/point' } };

/** The function whose calls by Deck are refused, or accepted without effect. */
let fault: { name: string; isSilent?: boolean } | undefined;
let clusterId: string;
let eve: string;
let own: string;
let made = 0;

const asUser = async <T>(name: string, password: string, work: (session: DdbSession) => Promise<T>) =>
  closeAfter(await openSession(SITE), async (session) => {
    await session.login(name, password);
    return work(session);
  });
const call = (name: string, ...args: DdbArg[]) =>
  asUser('admin', '123456', (session) => session.call(name, args));
const signsIn = async () => (await outcome(asUser(eve, PASSWORD, async () => {}))) === 'done';

vi.mock('@/lib/cluster/installations/sessions/on-leader', () => ({
  onClusterLeader: (_: string, work: (session: DdbSession, own: string) => Promise<unknown>) =>
    asUser('admin', '123456', (session) => {
      const real = session.call.bind(session);
      session.call = async (name, ...rest) => {
        if (name !== fault?.name) return real(name, ...rest);
        if (fault.isSilent) return { form: 'void' } as never;
        throw fromServerText('The metadata is read-only.', []);
      };
      return work(session, own);
    }),
}));
vi.mock('@/lib/cluster/records/resolve-cluster', async (original) => ({
  ...(await original<object>()),
  resolveCluster: async () => ({ name: 'demo', spec: { nodes: [] } }),
}));

/** Writes an entry as every release has. */
async function happened(change: string, at: Date, on = clusterId, details = {}): Promise<void> {
  const entry = { ...about('cluster', on, 'demo'), details: { account: eve, ...details } };
  await writeAudit(db(), { userName: 'anna' }, { action: `account.${change}` as never, ...entry });
  const { id } = await db().auditEntry.findFirstOrThrow({ orderBy: { id: 'desc' } });
  await db().auditEntry.update({ where: { id }, data: { at } });
}

/** Ends a run whose one step has brought eve back. Returns the run's warning. */
async function restored(source: OlderAccounts, origin = clusterId) {
  const plan = { stages: [{ key: 'all', steps: [{ key: 'one', action: 'older', args: { source } }] }] };
  const rule = olderAccountsRule(async () => ({ clusterId: origin, takenAt: TAKEN }));
  const hooks = rule.hooks?.(
    plan as never,
    () => true,
    () => true,
  );
  return hooks?.after?.run({ clusterId, runId: '', log: () => {} } as never);
}

const sandbox = new Sandbox('3.00.6.3');
beforeAll(() => freshDatabase());
beforeAll(async () => {
  registerAction({
    name: 'older',
    impact: 'disruptive',
    args: z.object({ source: z.custom<OlderAccounts>() }),
    effects: ({ source }) => ({ accounts: [source] }),
    describe: () => ({ commands: [] }),
    apply: async () => {},
  });
  registerAction({
    name: 'starts',
    impact: 'routine',
    args: z.object({}),
    effects: () => ({ starts: [{ alias: 'local8848' }] }),
    describe: () => ({ commands: [] }),
    apply: async () => {},
  });
  const at = sandbox.install('one', {});
  writeFileSync(join(at.server, 'dolphindb.cfg'), `localSite=${SITE.host}:${SITE.port}:local8848\n`);
  sandbox.startSingle(at, []);
  await until('the server answers', () => call('version'));
});
afterAll(() => sandbox.destroy());
beforeEach(async () => {
  fault = undefined;
  own = 'admin';
  clusterId = await newCluster();
  eve = `eve${++made}`;
  await call('createUser', eve, PASSWORD);
});

test.each<[string, Record<string, Date>, boolean, string | undefined]>([
  ['deleted since', { delete: AFTER }, false, undefined],
  ['disabled since', { disable: AFTER }, false, undefined],
  ['disabled, then deleted', { disable: BEFORE, delete: AFTER }, false, undefined],
  ['deleted earlier, so recreated outside Deck', { delete: BEFORE }, true, undefined],
  ['enabled again earlier', { disable: BEFORE, password: BEFORE }, true, undefined],
  ['enabled again since', { disable: AFTER, password: AFTER }, false, 'needs a new password'],
  ['recreated since', { delete: AFTER, create: AFTER }, false, 'needs a new password'],
  ['given a new password since', { password: AFTER }, false, 'needs a new password'],
  ['enabled outside Deck, as Deck found since', { disable: BEFORE, enabled: AFTER }, true, undefined],
])('a restored account that was %s', async (_, changes, isOpen, named) => {
  for (const [change, at] of Object.entries(changes)) await happened(change, at);
  expect((await restored(POINT))?.detail.seen).toBe(named && `${eve}: ${named}`);
  expect(await signsIn()).toBe(isOpen);
  expect(JSON.stringify(await call('getUserList'))).toContain(eve);
});

test('a password stays if the copy may have the current one', async () => {
  await happened('password', AFTER);
  expect((await restored({ from: 'metadata', id: 'unknown' }))?.detail.seen).toBe(`${eve}: old password`);
  expect(await signsIn()).toBe(true);
});

test.each(['disable', 'password'])('after a %s, admin and Deck’s account are only named', async (change) => {
  own = eve;
  for (const account of ['admin', eve]) await happened(change, AFTER, clusterId, { account });
  expect((await restored(POINT))?.detail.seen).toBe(`admin: old password\n${eve}: old password`);
  expect(await signsIn()).toBe(true);
  expect(await outcome(call('version'))).toBe('done');
});

test.each([
  [{ name: 'revoke' }, 'revoke EVE ACCESS_READ * (DDB-ERROR)'],
  [{ name: 'deleteGroupMember', isSilent: true }, 'revoke EVE MEMBER EVE_desk (no effect)'],
  [{ name: 'getGroupList' }, 'permissions not checked (DDB-ERROR)'],
])(
  'with the fault %j, the warning names the permission, and the next restore takes it',
  async (each, why) => {
    await call('grant', eve, 0, '*');
    await call('createGroup', `${eve}_desk`, [eve]);
    await happened('right', AFTER, clusterId, { how: 'revoke', right: 'TABLE_READ', object: '*' });
    const details = { account: `${eve}_desk`, members: [] };
    await writeAudit(
      db(),
      { userName: 'anna' },
      { action: 'group.members', ...about('cluster', clusterId), details },
    );
    fault = each;
    expect((await restored(POINT))?.detail.seen).toContain(`${eve}: ${why.replaceAll('EVE', eve)}`);
    fault = undefined;
    expect(await restored(POINT)).toBeUndefined();
    const held = await asUser('admin', '123456', accessEntries);
    expect(held.filter(({ account }) => account === eve).map(({ right }) => right)).toEqual(['ACCOUNT']);
  },
);

test('another cluster’s restore point follows what was withdrawn there, even once that cluster is gone', async () => {
  await happened('delete', AFTER, 'gone');
  expect(await restored(POINT, 'gone')).toBeUndefined();
  expect(await signsIn()).toBe(false);
});

test.each([
  ['stays withdrawn', false],
  ['makes room for the user of a move', true],
])('an account that was deleted on the target %s', async (_, isMove) => {
  const origin = await newCluster();
  if (isMove)
    await db().serverMove.create({
      data: { clusterId: origin, targetId: clusterId, policyId: '' },
    });
  await happened('delete', BEFORE);
  expect(await restored(POINT, origin)).toBeUndefined();
  expect(await signsIn()).toBe(isMove);
});

test.each(['resetPwd', 'getUserList'])('if %s fails, the warning names the account', async (name) => {
  await happened('delete', AFTER);
  fault = { name };
  const warning = await restored({ from: 'metadata', id: 'unknown' });
  expect(warning?.text.en).toContain(eve);
  expect(warning?.detail.seen).toContain(`${eve}: not disabled (DDB-ERROR)`);
});

test.each([
  { name: 'listAccessTokens' },
  { name: 'revokeAccessToken' },
  { name: 'revokeAccessToken', isSilent: true },
])(
  'with the fault %j, the warning names the token, and the next restore revokes only that one',
  async (each) => {
    const newToken = async () => dictionary(await call('createAccessToken', eve));
    const tokens = [await newToken(), await newToken()];
    const id = String(tokens[0].tokenId);
    await happened('disable', BEFORE, clusterId, { revokedTokens: [id] });
    await happened('password', BEFORE);
    fault = each;
    expect((await restored(POINT))?.text.en).toContain(`${eve} (${id})`);
    fault = undefined;
    expect(await restored(POINT)).toBeUndefined();
    const results = [];
    for (const { token } of tokens) results.push(await outcome(call('authenticateByTicket', String(token))));
    expect(results.map((result) => result === 'done')).toEqual([false, true]);
  },
);

test.each([
  ['disabled', ['disable'], [], false],
  ['deleted', ['delete'], [], false],
  ['disabled, and has a new password by then', ['disable'], ['password'], true],
])(
  'the next start finishes what a cancelled restore left of an account that was %s',
  async (_, earlier, later, isOpen) => {
    const stateNow = async () => (await disabledRecords(clusterId)).get(eve)?.state;
    for (const change of earlier) await happened(change, AFTER);
    if (earlier.includes('disable')) await saveRecord({ clusterId, name: eve }, { state: 'disabled' });
    const rule = olderAccountsRule(async () => ({ clusterId, takenAt: TAKEN }));
    const run = async (step) => {
      const plan = { stages: [{ key: 'all', steps: [step] }] };
      const { id } = await db().run.create({
        data: { clusterId, kind: 'restore', status: 'cancelled', plan, requestedBy: 'anna' },
      });
      const ctx = { clusterId, runId: id, log: () => {} };
      return { ctx, hooks: combineHooks([rule.hooks(plan, () => false)]) };
    };
    const step = { key: 'one', action: 'older', args: { source: { from: 'metadata', id: 'b1' } } };
    const restore = await run(step);
    await restore.hooks.before(step)?.(restore.ctx);
    expect(await stateNow()).toBe(earlier.includes('disable') ? 'partial' : undefined);
    for (const change of later) {
      await happened(change, new Date(Date.now() + 1000));
      await saveRecord({ clusterId, name: eve }, { state: undefined });
    }

    const start = await run({ key: 'start', action: 'starts', args: {} });
    expect(await start.hooks.after(start.ctx)).toBeUndefined();
    expect(await signsIn()).toBe(isOpen);
    if (!isOpen) expect(await stateNow()).toBe('disabled');
    const entries = await db().auditEntry.count();
    await start.hooks.after(start.ctx);
    expect(await db().auditEntry.count()).toBe(entries);
  },
);

test('Deck withdraws the access without a run, also if a restore of Deck has lost the run that owed it', async () => {
  await happened('disable', AFTER);
  const accounts = [{ name: eve, state: 'disabled' }];
  await noteOwed({ clusterId, runId: 'lost' }, { accounts, tokens: new Map(), access: [] });
  await withdrawalRound(() => [])();
  expect(await signsIn()).toBe(true);
  fault = { name: 'resetPwd' };
  const failing = withdrawalRound(() => [clusterId]);
  await expect(failing()).rejects.toMatchObject({ code: 'RESTORE-ACCOUNTS-OPEN' });
  const entries = await db().auditEntry.count();
  await expect(failing()).rejects.toThrow(eve);
  expect(await db().auditEntry.count()).toBe(entries);
  fault = undefined;
  await withdrawalRound(() => [clusterId])();
  expect([await signsIn(), await owedNames('lost')]).toEqual([false, []]);
});

test('the review names an account whose old password comes back', async () => {
  await happened('disable', AFTER);
  const step = { key: 'one', action: 'older', args: { source: { from: 'metadata', id: 'b1' } } };
  const plan = { stages: [{ key: 'all', steps: [step] }] };
  const rule = olderAccountsRule(async () => ({ clusterId, takenAt: TAKEN }));
  expect(await rule.review({ clusterId, runId: '', plan, pending: [step] })).toMatchObject([
    { rule: 'RESTORE-OLD-PASSWORDS', severity: 'warning', seen: `${eve}: disabled` },
  ]);
});
