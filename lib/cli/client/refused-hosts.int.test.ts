// @needs hosts=0
import { writeFileSync } from 'node:fs';
import { describe, expect, test, vi } from 'vitest';
import { describeHostKey } from '@/lib/protocols/ssh/fingerprint';
import { newKeyPair } from '@/lib/protocols/ssh/key-pair';
import { failed } from '@/lib/testing/client-context';
import { ending, fixedClient } from '@/lib/testing/fixed-client';
import { dirForTest } from '@/lib/testing/temp-dir';
import { ensureHosts, retryRejected } from './ensure-hosts';
import { EXIT, Failure } from './failure';
import { maintenance } from './maintenance';
import { followMovedHosts, refuseMovedHosts } from './moved-hosts';
import { takeOver } from './take-over';

const client = await fixedClient();
const address = '192.0.2.1';
const line = newKeyPair().public;
const key = describeHostKey(Buffer.from(line.split(' ')[1] ?? '', 'base64'));
const otherKey = `SHA256:${'A'.repeat(43)}`;
const text = { en: 'Rejected.', zh: '已拒绝。' };
const host = { id: 'h1', name: 'h1', address, port: 22, clusters: [], hostKey: key.fingerprint };
const rejected = { '/hosts/h1/check': { ...host, lastError: { code: 'SSH-AUTH', text } } };
const inventory = (more: object = {}) => ({
  '/hosts': { items: [{ ...host, ...more }] },
  '/hosts/h1/key/scan': key,
  '/hosts/h1/key/accept': host,
  '/hosts/h1/check': host,
});

function fileWith(contents: string): string {
  const file = `${dirForTest('deck-hosts-')}/file`;
  writeFileSync(file, contents, { mode: 0o600 });
  return file;
}

describe('a host key', () => {
  test.each<[string, { pinned?: string; required?: string; known?: string }, string]>([
    ['that Deck has pinned is trusted', { pinned: key.fingerprint }, 'done'],
    ['in known_hosts is trusted', { known: `${address} ${line}` }, 'done'],
    ['that nothing vouches for', {}, 'HOST-KEY-UNCONFIRMED 3'],
    ['that is revoked', { pinned: key.fingerprint, known: `@revoked * ${line}` }, 'HOST-KEY-REVOKED 3'],
    ['that differs from the file’s', { required: otherKey }, 'HOST-KEY-DIFFERENT 3'],
    ['that differs from the pinned one', { pinned: otherKey }, 'HOST-KEY-DIFFERENT 3'],
  ])('%s', async (_, { pinned, required, known = '' }, expected) => {
    // With --json, the command asks no question on a terminal.
    const context = client(inventory({ hostKey: pinned }), { json: true, 'known-hosts': fileWith(known) });
    expect(await ending(ensureHosts([{ address, hostKey: required }], { loginHint: 'ssh' }, context))).toBe(
      expected,
    );
    const logins = context.posts('/hosts/h1/key/accept') + context.posts('/hosts/h1/check');
    expect(logins).toBe(expected === 'done' ? 1 : 0);
  });
});

describe('a rejected SSH login', () => {
  test('ends the command, and says how to retry', async () => {
    const signingIn = ensureHosts(
      [{ address }],
      { loginHint: 'ssh' },
      client({ ...inventory(), ...rejected }),
    );
    await expect(signingIn).rejects.toMatchObject(failed('SSH-AUTH', '--retry-login'));
  });

  test.each([
    ['works', {}, 'done'],
    ['is rejected again', rejected, 'SSH-AUTH 3'],
  ])('that is retried %s', async (_, answers, expected) => {
    const paused = { '/connections': { logins: [{ targetId: 'h1' }] } };
    const context = client({ ...inventory(), ...paused, ...answers }, { 'retry-login': true });
    expect(await ending(retryRejected(async () => [{ address }], context))).toBe(expected);
  });
});

describe('a known host at a new address', () => {
  const wanted = [{ address: '192.0.2.9' }];
  const moved = (role: string, respondsAtStoredAddress = false) => ({
    ...inventory({ clusters: [{ id: 'c1', name: 'demo' }] }),
    '/token': { role },
    '/hosts/recognise': { hosts: [{ id: 'h1', respondsAtStoredAddress }] },
    '/hosts/h1': host,
    '/clusters/c1/operations/rescan/review': { findings: [{ rule: 'RESCAN-NOTHING' }] },
  });

  test.each([
    ['is a clone if the old address still responds', true, 'done'],
    ['is not added a second time', false, 'HOST-MOVED 3'],
  ])('%s', async (_, responds, expected) => {
    expect(await ending(refuseMovedHosts(wanted, 'demo', client(moved('operator', responds))))).toBe(
      expected,
    );
  });

  test.each([
    ['is followed by an administrator', 'administrator', false, 'done'],
    ['is not followed by an operator', 'operator', false, 'HOST-MOVED 3'],
    ['is not followed in a dry run', 'administrator', true, 'HOST-MOVED 3'],
  ])('%s', async (_, role, isDryRun, expected) => {
    const context = client(moved(role), { name: 'demo', 'dry-run': isDryRun });
    expect(await ending(followMovedHosts(wanted, context))).toBe(expected);
    expect(context.posts('/hosts/h1')).toBe(expected === 'done' ? 1 : 0);
  });

  test.each([
    ['is stored if the old one is silent', false, 1],
    ['changes nothing if the old one responds', true, 0],
  ])('the address of its nodes %s', async (_, responds, edits) => {
    const known = inventory({ clusters: [{ id: 'c1', name: 'demo' }], nodeAddress: '192.0.2.9' });
    const context = client({ ...moved('administrator', responds), ...known }, { name: 'demo' });
    expect(await followMovedHosts(wanted, context)).toBe(responds ? undefined : EXIT.ok);
    expect(context.posts('/hosts/h1')).toBe(edits);
  });
});

describe('deck take-over', () => {
  const found = (port: number) => ({
    id: `f${port}`,
    nodes: [{ alias: 'n', host: address, port }],
    findings: [],
  });
  const scanning = (clusters: object[]) => ({
    ...inventory(),
    '/take-over/discover': { clusters, findings: [] },
  });

  test.each([
    ['shows the only cluster', address, [found(8848)], 'done'],
    ['needs a valid address', '192.0.2.256', [found(8848)], 'HOST-ADDRESS 2'],
    ['needs a running cluster', address, [], 'TAKE-NOTHING-FOUND 3'],
    ['does not choose between two clusters', address, [found(8848), found(8849)], 'TAKE-WHICH 2'],
  ])('%s', async (_, hosts, clusters, expected) => {
    expect(await ending(takeOver(hosts, client(scanning(clusters))))).toBe(expected);
  });

  test('says how to retry a rejected DolphinDB password', async () => {
    const context = client(scanning([found(8848)]), { name: 'demo', 'password-file': fileWith('wrong') });
    const query = context.api.query.bind(context.api);
    vi.spyOn(context.api, 'query').mockImplementation((path, body) =>
      path === '/take-over/review'
        ? Promise.reject(new Failure({ code: 'TAKE-PASSWORD', text }, EXIT.rejected))
        : query(path, body),
    );
    await expect(takeOver(address, context)).rejects.toMatchObject(
      failed('TAKE-PASSWORD', '--password-file'),
    );
  });
});

test('maintenance that Deck refuses is not tried again, and names the missing flag', async () => {
  const context = client(inventory());
  const query = vi.spyOn(context.api, 'query').mockResolvedValueOnce({ clusters: [], word: 'h1' });
  const post = vi.spyOn(context.api, 'post');
  await expect(maintenance('enter')('h1', context)).rejects.toMatchObject(failed('FORBIDDEN', '--confirm'));
  expect(query).toHaveBeenCalledOnce();
  expect(post).toHaveBeenCalledOnce();
});
