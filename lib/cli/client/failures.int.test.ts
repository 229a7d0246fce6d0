// @needs hosts=0
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { ending, fixedClient } from '@/lib/testing/fixed-client';
import { dirForTest } from '@/lib/testing/temp-dir';
import { Api } from './api';
import { ensureUpload } from './ensure-upload';
import { exportCluster } from './export';
import { EXIT, Failure } from './failure';
import { queries } from './queries';
import { repeat } from './repeat';

const client = await fixedClient();
const text = { en: 'Not now.', zh: '暂时不可用。' };
const clusters = { '/clusters': { items: [{ id: 'c1', name: 'demo' }] } };
const PACKAGE = 'DolphinDB_Linux64_V3.00.2.zip';

test.each([
  ['that Deck has is not uploaded again', PACKAGE, 'zip', 'done'],
  ['is not taken for Deck’s copy if their contents differ', PACKAGE, 'other', 'PACKAGE-EXISTS 3'],
  ['needs a version in its name', 'server.zip', 'zip', 'PACKAGE-NAME 2'],
])('a package %s', async (_, name, contents, expected) => {
  const path = `${dirForTest('deck-upload-')}/${name}`;
  writeFileSync(path, contents);
  const context = client({
    '/packages': { items: [{ id: 'p1', fileName: PACKAGE, source: 'upload', sha256: sha256('zip') }] },
    '/packages/p1': { fileMissing: false },
  });
  expect(await ending(ensureUpload('package', path, {}, context))).toBe(expected);
});

test.each([
  ['keeps an existing file', false, 'add --force to replace it', 'edited by hand'],
  ['replaces an existing file with --force', true, 'done', 'name: demo'],
])('deck export %s', async (_, force, expected, contents) => {
  const out = `${dirForTest('deck-export-')}/cluster.yaml`;
  writeFileSync(out, 'edited by hand');
  const answers = { ...clusters, '/clusters/c1/export': { file: { name: 'demo' }, notes: [] } };
  expect(await ending(exportCluster('demo', client(answers, { out, force })))).toContain(expected);
  expect(readFileSync(out, 'utf8')).toContain(contents);
});

test.each([
  [
    'reports a problem',
    [{ event: 'problem', data: JSON.stringify({ code: 'WORKLOAD-BUSY', text }) }],
    'WORKLOAD-BUSY 3',
  ],
  ['ends without a result', [], 'CLIENT-UNREACHABLE 5'],
])('deck queries fails if the stream %s', async (_, events, expected) => {
  const context = client(clusters);
  vi.spyOn(context.api, 'events').mockImplementation(async function* () {
    yield* events;
  });
  expect(await ending(queries('demo', context))).toBe(expected);
});

test('a stream of events that breaks off is an error', async () => {
  const server = createServer(({ socket }) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v1`);
  const api = new Api({ url, token: 'deck_test', source: { from: 'DECK_TOKEN' } });
  expect(await ending(api.events('/runs', new AbortController().signal).next())).toBe('CLIENT-UNREACHABLE 5');
});

test.each([
  ['succeeds', async () => {}, 'done'],
  [
    'fails during an outage',
    () => Promise.reject(new Failure({ code: 'CLIENT-UNREACHABLE', text }, EXIT.noAccess, true)),
    'CLIENT-UNREACHABLE 5',
  ],
])('a repeating command that reaches its timeout %s', async (_, round, expected) => {
  expect(await ending(repeat(client({}, { timeout: '0' }), 60_000, round))).toBe(expected);
});
