// @needs hosts=0
import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as accounts from '@/lib/cluster/records/console-account';
import { asideOf } from '@/lib/cluster/storage/move';
import * as open from '@/lib/cluster/storage/open-moves';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as restarts from '@/lib/operations/configure/restart';
import * as starts from '@/lib/safety/next-start/next-start';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as operating from '../start-stop/facts';
import { balanceVolumes } from './balance';
import * as changes from './config-change';
import { deleteOldDirectory, finalizeFindings } from './finalize';
import { moveDirectory } from './move';
import { moveFacts } from './move-facts';
import { placeFindings } from './places';
import * as storage from './storage';

// A review that gets past its blockers must not reach the example hosts.
beforeEach(() => {
  const unblocked = new Error('not blocked');
  vi.spyOn(accounts, 'consoleAccount').mockRejectedValue(unblocked);
  vi.spyOn(changes, 'changeOf').mockRejectedValue(unblocked);
  vi.spyOn(operating, 'gatherOperateFacts').mockRejectedValue(unblocked);
  vi.spyOn(storage, 'usedOnHost').mockRejectedValue(unblocked);
});
afterEach(() => void vi.restoreAllMocks());

const node = nodeArgs('d1');
const known = knownCluster(defaultHaSpec(hosts(3)), hosts(3));
const { cluster } = caseOf(known, {}, {});

function volume() {
  const root = realpathSync(dirForTest('deck-disks-'));
  const piece = { from: `${root}/a`, named: `${root}/a`, to: `${root}/b`, except: [], links: 'directory' };
  put(`${piece.from}/rows`, 'rows');
  return { root, piece, move: { id: '1', node, parameter: 'volumes', pieces: [piece] } };
}

test.each([
  ['DISK-CONTAINER', (it) => Object.assign(it.cluster, { containerized: true })],
  ['DISK-WHICH', (it) => Object.assign(it.input, { from: `${it.root}/c` })],
  ['DISK-PATH', (it) => Object.assign(it.input, { to: `${it.root}/b,c` })],
  ['DISK-ABSENT', (it) => Object.assign(it.own[0], { path: `${it.root}/c` })],
  ['DISK-SHARED', (it) => it.used.push({ parameter: 'volumes', path: it.piece.from, real: it.piece.from })],
])('the review of a move is blocked with %s', async (rule, fault) => {
  const { root, piece } = volume();
  const own = [{ parameter: 'volumes', path: piece.from }];
  const it = { root, piece, own, used: [], cluster: { ...cluster }, input: { alias: 'd1', to: piece.to } };
  fault(it);
  vi.spyOn(open, 'openMoves').mockResolvedValue([]);
  vi.spyOn(storage, 'withStorage').mockImplementation((_cluster, _alias, gather) =>
    gather({ node, remote: localContext(), settings: {}, own, used: it.used }),
  );
  const { blockers } = await moveFacts(it.cluster, it.input);
  expect(blockers.filter(forbids)).toMatchObject([{ rule }]);
});

test.each([
  [{}, []],
  [{ type: 'tmpfs' }, [{ rule: 'DISK-MEMORY', accept: 'word' }]],
  [{ unmounted: '/data' }, [{ rule: 'DISK-UNMOUNTED', severity: 'error', seen: '/data' }]],
])('a destination with %j has the findings %j', (fault, expected) => {
  const place = (path, more) => ({ path, real: path, device: path, type: 'ext4', is: () => false, ...more });
  expect(placeFindings({ node }, place('/data/a'), place('/data/b', fault), [])).toMatchObject(expected);
});

test.each([
  [true, true, []],
  [false, false, []],
  [false, true, ['DISK-NO-LIVE-COPY']],
])('with rsync %s and a pause %s, a move is blocked by %j', (hasRsync, pauseBeforeSwitch, rules) => {
  vi.spyOn(changes, 'changeFindings').mockReturnValue([]);
  vi.spyOn(restarts, 'restartOperationFor').mockReturnValue({ validate: () => [] });
  const facts = { node, parameter: 'volumes', pieces: [], findings: [], hasRsync };
  const found = moveDirectory.validate(caseOf(known, { pauseBeforeSwitch }, facts)).filter(forbids);
  expect(found.map(({ rule }) => rule)).toEqual(rules);
});

test('a balance is blocked for a node without volumes', async () => {
  const { blockers } = await balanceVolumes.gatherFacts(cluster, { alias: 'nobody' });
  expect(blockers.filter(forbids)).toMatchObject([{ rule: 'DISK-ROLE' }]);
});

test('a balance is blocked if nothing would move', () => {
  const found = balanceVolumes.validate({ facts: { moves: [] }, input: { alias: 'd1' } });
  expect(found.filter(forbids)).toMatchObject([{ rule: 'DISK-BALANCED' }]);
});

test('a balance that moves chunks needs a confirmation', () => {
  const facts = { moves: [{ from: '/a', to: '/b' }] };
  expect(balanceVolumes.validate({ facts, input: { alias: 'd1' } })).toMatchObject([
    { rule: 'DISK-BALANCE', accept: 'read' },
  ]);
});

test('finalizing is blocked if no directory has moved', () => {
  expect(finalizeFindings([]).filter(forbids)).toMatchObject([{ rule: 'DISK-NO-MOVE' }]);
});

test.each([
  [false, []],
  [true, [{ accept: 'answer', alias: 'd1', deletes: 'rows' }]],
])('if it is %s that an old copy may be the last, finalizing also asks %j', (mayBeLast, expected) => {
  const found = finalizeFindings([{ move: volume().move, isVerified: true, mayBeLast }]);
  expect(found.filter(({ rule }) => rule === 'DISK-LAST-COPY')).toMatchObject(expected);
});

test.each([
  ['the node is stopped', 'DISK-OLD-NEEDED'],
  ['the switch was interrupted', 'DISK-UNFINISHED'],
])('the old copy is not deleted if %s', async (_, code) => {
  const { piece, move } = volume();
  const aside = asideOf('1', piece);
  put(`${aside}/rows`, 'rows');
  mkdirSync(piece.to);
  if (code === 'DISK-UNFINISHED') put(`${piece.to}/.deck-copy-1/rows`, 'rows');
  move.node = { ...node, alias: cluster.spec.nodes.find(({ role }) => role === 'datanode').alias };
  vi.spyOn(storage, 'sourcesIn').mockResolvedValue({ cluster, processOf: async () => undefined });
  vi.spyOn(starts, 'nextStart').mockResolvedValue({ losses: [] });
  expect(await outcome(deleteOldDirectory.apply(localContext(), move))).toBe(code);
  expect(existsSync(`${aside}/rows`)).toBe(true);
});
