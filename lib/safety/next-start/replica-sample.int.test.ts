// @needs hosts=0
import { execFileSync } from 'node:child_process';
import { afterEach, expect, test, vi } from 'vitest';
import * as logins from '@/lib/cluster/installations/sessions/login-session';
import * as accounts from '@/lib/cluster/records/console-account';
import * as status from '@/lib/cluster/rollout/status-snapshot';
import { AppError } from '@/lib/core/errors/errors';
import * as registry from '@/lib/runs/registry';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForFile } from '@/lib/testing/temp-dir';
import * as hosts from './observe';
import { peerDataFindings } from './peer-data';

vi.mock('node:timers/promises', async (original) => ({ ...(await original()), setTimeout: async () => {} }));
afterEach(() => void vi.restoreAllMocks());

const root = dirForFile('deck-sample-');
const nodes = ['a', 'b', 'c'].map((alias) => nodeOf(alias, 'datanode'));
const sh = (command: string) => execFileSync('sh', ['-ec', command], { cwd: root });

/** Stops a, after a change to the files. Each of the `holders` lists the partition that b has too. */
async function asked(
  change: string,
  { holders = 'ab', state = 0, ctx = localContext(), isReview = true, refuses = '' } = {},
) {
  sh(
    `rm -rf a b c; for n in a b c; do mkdir -p "$n/x y/t"; touch -d '1 hour ago' "$n/x y/t/v.col"; done; ${change}`,
  );
  vi.spyOn(status, 'seenOrAsked').mockResolvedValue({
    nodes: nodes.map(({ alias }) => ({ alias, online: true })),
  });
  vi.spyOn(hosts, 'observe').mockResolvedValue({ record: { directories: [] }, used: [] });
  vi.spyOn(registry, 'effectsOf').mockReturnValue({ stops: ['a'] });
  vi.spyOn(accounts, 'consoleAccount').mockResolvedValue({});
  vi.spyOn(logins, 'onNode').mockImplementation(async ({ alias }, _account, _ms, work) => {
    const columns = ['id', 'dfsPath', 'path', 'state'].map((name) => ({ name }));
    if (refuses.includes(alias))
      return work({ run: () => Promise.reject(new AppError('DDB-SCRIPT', { en: 'No.', zh: '' })) });
    const rows = holders.includes(alias) ? [['1', '/db/x y', `${root}/${alias}/x y`, state]] : [];
    return work({ run: async () => ({ form: 'table', columns, rows, total: rows.length }) });
  });
  const sources = { ctx, cluster: { installations: [] } };
  const found = await peerDataFindings({ sources, nodes }, [[{ key: 'stop' }]], isReview);
  return found
    .map(({ rule, alias, accept, covers = [] }) => [rule, alias, accept, ...covers].join(' '))
    .join();
}

const LOST = 'OPERATE-PEER-DATA b word dfs://db';
const UNSEEN = 'OPERATE-PEER-UNCHECKED b read';

test.each([
  ['nothing is missing', 'true', {}, ''],
  ['the peer has lost the directory', 'rm -r b/*', {}, LOST],
  ['the peer has lost only the files', 'rm b/*/t/*', {}, LOST],
  ['the peer has the rows in its cache', "rm b/*/t/*; touch -d '2 hours ago' b/*/t b/*", {}, ''],
  ['the partition is being written', 'rm -r b/*', { state: 1 }, ''],
  ['it is empty, or the server keeps its files elsewhere', 'rm -r a/* b/*', {}, ''],
  ['a third node has the files', 'rm -r b/*', { holders: 'abc' }, ''],
  ['the stopping node has no replica', 'rm -r b/*', { holders: 'bc' }, ''],
  ['the peer does not list its partitions', 'true', { refuses: 'b' }, UNSEEN],
  ['files are missing, and the stopping node does not list its own', 'rm -r b/*', { refuses: 'a' }, UNSEEN],
  ['a link leads nowhere outside a container', 'rm -r b; ln -s /deck-inside b', {}, ''],
])('the sample before a stop, if %s', async (_, change, options, expected) => {
  expect(await asked(change, options)).toBe(expected);
});

test('a peer that Deck cannot sample is a hazard of the review, and halts no run', async () => {
  const connect = () => Promise.reject(new AppError('SSH-UNREACHABLE', { en: 'silent', zh: '' }));
  const ctx = { ...localContext(), connect };
  expect(await asked('true', { ctx })).toBe(UNSEEN);
  expect(await asked('true', { ctx, isReview: false })).toBe('');
});
