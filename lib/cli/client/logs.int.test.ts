// @needs hosts=0
import { appendFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { handleApi } from '@/lib/api/handle';
import { NO_ROLE } from '@/lib/core/access/access';
import { updateUser } from '@/lib/identity/auth/update-user';
import { createToken, revokeToken } from '@/lib/identity/tokens/tokens';
import * as paths from '@/lib/monitoring/logs/log-path';
import * as outages from '@/lib/monitoring/outages/outages';
import { db } from '@/lib/platform/db/client';
import { SshPool } from '@/lib/protocols/ssh/pool';
import { storeTarget } from '@/lib/testing/access/scene';
import { addUser } from '@/lib/testing/change-control';
import { failed, withClient } from '@/lib/testing/client-context';
import { localHost } from '@/lib/testing/local-host';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { Flags } from '../usage';
import { logs } from './logs';
import { status } from './status';

// No node or agent runs, so Deck reads the file on the "host", which is this machine.
const file = `${dirForFile('logs-')}/datanode1.log`;
withDatabase();
const client = withClient();
const line = (text: string, level = 'INFO'): string => `2026-01-05 00:00:01.000001 <${level}> :${text}`;
const WHY = 'Why datanode1 is down: Out of memory.';

beforeAll(async () => {
  await storeTarget('prod', 1);
  await db().host.updateMany({ data: { hostKey: 'accepted' } });
  await db().credential.updateMany({ data: { addresses: '127.0.1.1' } });
});
beforeEach(() => {
  vi.spyOn(SshPool.prototype, 'get').mockResolvedValue({ ...localHost(), close() {} });
  vi.spyOn(paths, 'logPath').mockReturnValue(file);
  vi.spyOn(outages, 'outagesOf').mockResolvedValue([
    { alias: 'datanode1', died: true, at: 1, why: { en: 'Out of memory.', zh: '内存不足。' }, lines: [] },
  ]);
});
afterEach(() => void vi.restoreAllMocks());

function start(
  flags: Flags,
  node = 'datanode1',
): { stdout: string[]; stderr: string[]; ended: Promise<unknown> } {
  const context = { ...client(flags, 'viewer'), args: ['prod', node] };
  return { ...context, ended: logs('prod', context).catch((error: unknown) => error) };
}

test('a dead node’s log is read across pages, and ends with the cause', async () => {
  const lines = Array.from({ length: 6000 }, (_, at) => line(`line ${at}`));
  writeFileSync(file, `${lines.join('\n')}\n`);
  const { ended, stdout, stderr } = start({ lines: '5000' });
  expect(await ended).toBe(0);
  expect(stdout).toEqual(lines.slice(-5000));
  expect(stderr).toContain(WHY);
});

test('--level includes worse levels, and the API masks passwords', async () => {
  writeFileSync(
    file,
    `${line('a')}\n${line('b', 'WARNING')}\n${line('login("admin", "Planted-1")', 'ERROR')}\n`,
  );
  const { ended, stdout } = start({ level: 'warning' });
  expect(await ended).toBe(0);
  expect(stdout).toEqual([line('b', 'WARNING'), expect.stringContaining('<ERROR> :login(')]);
  expect(stdout.join()).not.toContain('Planted');
});

test('a missing log fails but still gives the cause, and an unknown node gets advice', async () => {
  rmSync(file, { force: true });
  const { ended, stderr } = start({});
  expect(await ended).toMatchObject(failed('LOG-UNREAD', 'never started'));
  expect(stderr).toContain(WHY);
  expect(await start({}, 'typo').ended).toMatchObject(failed('NOT-FOUND', 'deck status prod'));
});

test('only a standalone server’s log needs no node', async () => {
  writeFileSync(file, `${line('a')}\n`);
  expect(String(await start({}, '').ended)).toMatch(/needs the alias of a node of prod: .*datanode1/);
  const context = { ...client({}, 'viewer'), args: ['prod'] };
  const get = context.api.get.bind(context.api);
  const spec = { nodes: [{ alias: 'datanode1' }] };
  vi.spyOn(context.api, 'get').mockImplementation(async (path) =>
    path.endsWith('/draft') ? { spec } : get(path),
  );
  expect(await logs('prod', context)).toBe(0);
  expect(context.stdout).toEqual([line('a')]);
});

test('status says why a node is down, and how to read its log', async () => {
  const context = client();
  const nodes = [{ alias: 'datanode1', role: 'datanode', health: 'stopped' }];
  const get = context.api.get.bind(context.api);
  vi.spyOn(context.api, 'get').mockImplementation(async (path) =>
    path.endsWith('/status?fresh=true') ? { nodes, problems: [] } : get(path),
  );
  expect(await status('prod', context)).toBe(1);
  expect(context.stdout.slice(-2)).toEqual([WHY, '  To read its log: deck logs prod datanode1']);
});

test('following prints each entry once across a reconnection and a rotation, until the token is revoked', async () => {
  let stream = new AbortController();
  const { timeout } = AbortSignal;
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => (ms === 30_000 ? stream.signal : timeout(ms)));
  writeFileSync(file, `${line('one')}\n`);
  const { ended, stdout } = start({ follow: true });
  await expect.poll(() => stdout).toHaveLength(1);
  appendFileSync(file, `${line('二')}\n`);
  await expect.poll(() => stdout).toHaveLength(2);
  stream.abort();
  stream = new AbortController();
  appendFileSync(file, `${line('three')}\n`);
  renameSync(file, `${file}.1`);
  writeFileSync(file, `${line('four')}\n`);
  await expect.poll(() => stdout).toContain(line('four'));
  await db().apiToken.updateMany({ data: { revokedAt: new Date() } });
  stream.abort();
  expect(await ended).toMatchObject(failed('AUTH-REQUIRED'));
  expect(stdout).toEqual(['one', '二', 'three', 'four'].map((text) => line(text)));
});

const admin = { userId: 'administrator', userName: 'administrator' };

test.each([
  ['its token is revoked', (_: string, id: string) => revokeToken({ id }, admin)],
  ['its owner is disabled', (id: string) => updateUser({ id, disabled: true }, admin)],
  ['its owner loses their role', (id: string) => updateUser({ id, role: NO_ROLE }, admin)],
])('a followed log ends as soon as %s', async (_, endAccess) => {
  vi.spyOn(AbortSignal, 'timeout').mockImplementation(() => new AbortController().signal);
  writeFileSync(file, '');
  const user = await addUser('vera', 'viewer');
  const { id, secret } = await createToken({ name: 'ci', role: 'viewer', clusterIds: null, days: 1 }, user);
  const url = 'http://deck/api/v1/clusters/prod/logs/follow?nodes=datanode1';
  const follow = () => handleApi(new Request(url, { headers: { authorization: `Bearer ${secret}` } }));
  const stream = await follow();
  expect(stream.status).toBe(200);
  await endAccess(user.userId, id);
  appendFileSync(file, `${line('later')}\n`);
  expect(await stream.text()).not.toContain('later');
  expect((await follow()).ok).toBe(false);
});
