// @needs hosts=0
import { readdirSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { atOnce } from '@/lib/testing/at-once';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, replying, scriptedContext } from '@/lib/testing/stubs';
import { dirForTest } from '@/lib/testing/temp-dir';
import { claim } from './claim';
import { onManager } from './launch/units';
import * as markers from './marker';
import { installationMissing } from './missing';
import { startService } from './process/compose';
import { asRoot } from './process/systemd';
import { hostOf } from './remote';

const owner = { clusterId: 'c1', clusterName: 'prod' };
const failure = (code: string) => new AppError(code, { en: code, zh: code });

test('a directory that one cluster has claimed stays its own', async () => {
  const dir = `${dirForTest('deck-claim-')}/ddb`;
  await claim(atOnce(), dir, owner);
  expect(await outcome(claim(atOnce(), dir, { clusterId: 'c2', clusterName: 'test' }))).toBe(
    'DEPLOY-OCCUPIED',
  );
  expect((await claim(atOnce(), dir, owner)).cluster.id).toBe('c1');
});

test.each([
  ['root creates it', true, '', 'done'],
  ['there is no sudo', false, '', 'DEPLOY-NOT-WRITABLE'],
  ['its parent stays closed', true, '/srv', 'DEPLOY-NOT-WRITABLE'],
])('claiming a directory that the login cannot create, when %s', async (_, hasSudo, closed, expected) => {
  replying(markers, 'inspectDirectory', { kind: 'empty' });
  const written = replying(markers, 'writeMarker');
  const ctx = scriptedContext((command, { root }) => {
    if (root && !hasSudo) throw failure('SSH-NO-SUDO');
    if (command.includes('id -g')) return { exitCode: 3, stdout: '1000\n1000\n' };
    return { stdout: command.startsWith('p=') ? closed : '' };
  });
  expect(await outcome(claim(ctx, '/srv/ddb', owner))).toBe(expected);
  expect(written).toHaveBeenCalledTimes(expected === 'done' ? 1 : 0);
});

test.each([
  ['SSH-NO-SUDO', 'SYSTEMD-NEEDS-ROOT'],
  ['SSH-LOST', 'SSH-LOST'],
])('a change of services that fails with %s is reported as %s', async (code, expected) => {
  const ctx = scriptedContext(() => {
    throw failure(code);
  });
  expect(await outcome(asRoot(ctx, 'true'))).toBe(expected);
  expect(await outcome(onManager(ctx, { unit: 'ddb.service' }, 'true'))).toBe(expected);
});

test('a container that Compose cannot start fails the start', async () => {
  const start = (exitCode: number) =>
    startService(
      scriptedContext(() => ({ exitCode, stderr: 'no such service' })),
      absentNode('agent1', 'agent'),
      { service: 'agent', project: '/srv/ddb' },
    );
  await start(0);
  await expect(start(1)).rejects.toMatchObject({
    detail: { seen: expect.stringContaining('no such service') },
  });
});

test('a step without a host connects to none', async () => {
  const ctx = scriptedContext();
  await expect(hostOf({ ...ctx, step: { ...ctx.step, hostId: undefined } })).rejects.toThrow('names no host');
});

test('a missing installation blocks a start', () => {
  const found = installationMissing({ address: 'h1', dir: '/srv/ddb' });
  expect([found.rule, forbids(found)]).toEqual(['START-INSTALLATION', true]);
});

test('a directory with someone else’s files is not claimed', async () => {
  const dir = dirForTest('deck-claim-');
  writeFileSync(`${dir}/theirs`, '');
  expect(await outcome(claim(atOnce(), dir, owner))).toBe('DEPLOY-OCCUPIED');
  expect(readdirSync(dir)).toEqual(['theirs']);
});
