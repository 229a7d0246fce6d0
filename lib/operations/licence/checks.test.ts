import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as sessions from '@/lib/cluster/installations/sessions/open-node';
import * as guests from '@/lib/cluster/installations/sessions/with-session';
import { setSources } from '@/lib/cluster/records/sources';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import * as calls from '@/lib/protocols/dolphindb/licence';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { inspectLicence } from './inspect-licence';
import { replaceLicence } from './replace-licence';
import * as restarts from './restart-needed';
import { verifyLicences } from './verify-licences';

afterEach(() => void vi.restoreAllMocks());

const terms = { client: 'Bank', authorization: 'commercial', expiration: '2099.01.01', version: '3.00' };
const older = { ...terms, expiration: '2027.01.01' };
const failure = new AppError('DDB-ERROR', { en: 'no', zh: '否' });

function host({ onHost = 'old', inDeck = 'new' } = {}) {
  const at = { hostId: 'h1', address: 'h1', dir: dirForTest('deck-licence-') };
  const { licence } = pathsOf(at);
  put(licence, onHost);
  setSources({
    licenceContent: async () => Buffer.from(inDeck),
    packageFile: vi.fn(),
    consoleAccount: vi.fn(),
  });
  const args = {
    ...at,
    licenceId: 'l',
    sha256: sha256('new'),
    terms,
    kept: 'dolphindb.lic.20270101T000000Z',
  };
  return { at, args, file: () => readFileSync(licence, 'utf8') };
}

test.each([
  ['everything is new', 'done', {}],
  ['a file is old', 'LICENCE-VERIFY', { onHost: 'old' }],
  ['a node has the old licence', 'LICENCE-VERIFY', { d2: older }],
  ['a node does not respond', 'LICENCE-VERIFY', { d2: null }],
  ['a node was stopped before the run', 'done', { d2: null, asleep: ['d2'] }],
  ['such a node is back with the old licence', 'LICENCE-VERIFY', { d2: older, asleep: ['d2'] }],
])('if %s, the last check ends with %s', async (_, code, { onHost = 'new', d2 = terms, asleep = [] }) => {
  const { at, args } = host({ onHost });
  vi.spyOn(guests, 'asGuest').mockImplementation(
    async ({ alias }) => (alias === 'd2' ? d2 : terms) ?? Promise.reject(failure),
  );
  const nodes = [nodeArgs('d1'), nodeArgs('d2')];
  const work = verifyLicences.apply(atOnce(), { ...args, nodes, asleep, installations: [at] });
  expect(await outcome(work)).toBe(code);
});

test.each([
  ['new', 'done', 'new'],
  ['edited', 'LICENCE-CHANGED', 'old'],
])('if Deck stores the %s licence, the replacement ends with %s', async (inDeck, code, left) => {
  const { args, file } = host({ inDeck });
  expect([await outcome(replaceLicence.apply(atOnce(), args)), file()]).toEqual([code, left]);
});

test('a licence that another program overwrites does not count as replaced', async () => {
  const ctx = atOnce();
  ctx.conn.writeFile = async (path) => put(path, 'theirs');
  expect(await outcome(replaceLicence.apply(ctx, host().args))).toBe('LICENCE-WRITE');
});

test.each([
  ['the planned terms', 'done', terms, true],
  ['no licence', 'LICENCE-INSPECT', null, false],
  ['other terms', 'LICENCE-INSPECT', older, false],
  ['another type, without a restart', 'LICENCE-INSPECT', { ...terms, authorization: 'trial' }, true],
  ['another type, before a restart', 'done', { ...terms, authorization: 'trial' }, false],
])('if a node reads %s, the inspection ends with %s', async (_, code, read, online) => {
  const { at, args, file } = host();
  vi.spyOn(sessions, 'openNode').mockResolvedValue({ close() {} });
  vi.spyOn(calls, 'licenceInFile').mockImplementation(async () => read ?? Promise.reject(failure));
  vi.spyOn(restarts, 'noteRestartNeeded').mockResolvedValue();
  const node = { ...nodeArgs('d1'), ...at };
  expect(await outcome(inspectLicence.apply(atOnce(), { ...args, node, online }))).toBe(code);
  expect([file(), readdirSync(`${at.dir}/.deck`)]).toEqual(['old', []]);
});
