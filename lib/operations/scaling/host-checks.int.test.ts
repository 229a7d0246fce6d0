// @needs hosts=0
import { mkdirSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as processes from '@/lib/cluster/installations/process/processes';
import * as sessions from '@/lib/cluster/installations/sessions/with-session';
import * as peers from '@/lib/cluster/observe/peers';
import { nodesIn } from '@/lib/cluster/records/layout';
import { forbids } from '@/lib/core/findings/finding';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import * as hosts from '@/lib/inventory/hosts/check-hosts';
import * as routes from '@/lib/inventory/hosts/node-route';
import * as probe from '@/lib/inventory/hosts/probe/gather';
import * as listeners from '@/lib/inventory/hosts/probe/listener';
import { db } from '@/lib/platform/db/client';
import { atOnce } from '@/lib/testing/at-once';
import { homeOf, localCluster, put } from '@/lib/testing/local-cluster';
import { localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as addresses from '../rescan/addresses';
import { gatherFinish } from './finish-switch';
import { inheritFiles } from './inherit-files';
import { lostAddresses } from './lost-sites';
import { changedDisks } from './move-disks';
import * as links from './move-links';
import { weigh } from './moves';
import { requireUnseen } from './presence';
import { nodesOfRevision } from './restore-revision';
import { checkSites, leaveSites } from './site-actions';
import { checkAddress } from './site-hosts';

withDatabase();
beforeEach(() => void vi.spyOn(hosts, 'withHost').mockImplementation((_, work) => work(localHost())));
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

const address = '127.0.0.1';
const server = () => localCluster(standaloneSpec({ name: 'P1', address }, 8848));
const blockers = (found) => found.filter(forbids).map(({ rule }) => rule);

test.each([
  ['stopped', 'done'],
  ['running', 'SETUP-SITES-RUNNING'],
])('leaving the old ports of a %s node ends with %s', async (state, code) => {
  const cluster = await server();
  if (state === 'stopped') await cluster.stop();
  const args = { ...cluster.installations[0], ports: {} };
  expect(await outcome(leaveSites.apply(atOnce(cluster.id), args))).toBe(code);
});

test.each([
  ['free', 'done'],
  ['taken', 'SETUP-SITES-PORT'],
  ['filtered', 'SETUP-SITES-UNREACHED'],
])('the check of a new port that is %s ends with %s', async (state, code) => {
  const { id } = await server();
  const port = 9000;
  vi.spyOn(processes, 'portOwners').mockResolvedValue(state === 'taken' ? [{ port, pid: 7, name: 'x' }] : []);
  const states = new Map([[port, 'listening']]);
  vi.spyOn(listeners, 'startListener').mockResolvedValue({ states, stop: async () => {} });
  vi.spyOn(routes, 'nodePortProblem').mockResolvedValue(state === 'filtered' ? 'timed out' : undefined);
  const sites = [{ hostId: 'local', address, ports: [port] }];
  expect(await outcome(checkSites.apply(atOnce(id), { sites, silent: [] }))).toBe(code);
});

test.each([
  ['is the host’s own', []],
  ['leads elsewhere', ['SETUP-SITES-ADDRESS']],
])('a new address that %s is blocked by %j', async (state, rules) => {
  const { id } = await server();
  vi.spyOn(probe, 'gatherFacts').mockResolvedValue({ addresses: [address] });
  vi.spyOn(addresses, 'leadsTo').mockResolvedValue(state !== 'leads elsewhere');
  expect(blockers((await checkAddress(id, 'local', '127.0.0.2')).findings)).toEqual(rules);
});

test.each([
  ['responds', []],
  ['is silent', [address]],
])(
  'an unchanged host that does not list its address, and whose node %s, has lost %j',
  async (state, lost) => {
    const cluster = await server();
    vi.spyOn(probe, 'gatherFacts').mockResolvedValue({ addresses: [] });
    vi.spyOn(addresses, 'leadsTo').mockResolvedValue(false);
    vi.spyOn(sessions, 'asGuest').mockImplementation((_node, _ms, work) =>
      state === 'responds' ? work() : Promise.reject(new Error('silent')),
    );
    const change = { hosts: [], add: [], remove: [], addresses: [{ host: 'other', address: 'new' }] };
    expect(await lostAddresses(cluster, cluster.hosts, change)).toEqual(lost);
  },
);

test.each([
  ['no', 'done'],
  ['yes', 'SETUP-HOST-LIVES'],
])('if other hosts say %s to seeing a lost host, the check ends with %s', async (seen, code) => {
  const { id } = await server();
  vi.spyOn(peers, 'askPeers').mockResolvedValue(new Map([[address, { seen, listening: [] }]]));
  expect(await outcome(requireUnseen.apply(atOnce(id), { hosts: [address] }))).toBe(code);
});

test('a change that was never interrupted cannot be finished', async () => {
  expect(await outcome(gatherFinish(await server(), 'r1'))).toBe('SETUP-NOT-FINISHABLE');
});

test('the nodes of a revision that was never applied cannot be restored', async () => {
  const cluster = await server();
  await db().configRevision.updateMany({ data: { status: 'failed' } });
  const about = { cluster, documents: [], candidates: [] };
  expect(await outcome(nodesOfRevision(cluster.id, 1, about))).toBe('CONFIG-NOT-APPLIED');
});

test.each([
  ['readable', [], '-e'],
  ['unreadable', ['SETUP-HA-UNREADABLE'], '! -e'],
])('if the old controller’s keys are %s, the blockers are %j', async (_, rules, answer) => {
  const [from] = nodesIn((await server()).installations[0]);
  mkdirSync(`${homeOf(from)}/keys`);
  const ctx = atOnce();
  const { exec } = ctx.conn;
  // File modes do not stop root.
  ctx.conn.exec = (command, options) => exec(command.replaceAll('[ -r ', `[ ${answer} `), options);
  expect(blockers(await inheritFiles.preflight(ctx, { from, part: 'keys' }))).toEqual(rules);
});

function fillDisk() {
  const conn = localHost();
  const df = `df() { command df "$@" | awk 'NR > 1 {$4 = 0} 1'; }`;
  const exec = (command, options) => conn.exec(`${df}\n${command}`, options);
  vi.mocked(hosts.withHost).mockImplementation((_, work) => work({ ...conn, exec }));
}

test.each([
  ['nothing is wrong', [], () => {}],
  [
    'the new host has other paths',
    ['SETUP-MOVE-PATH'],
    (move) => Object.assign(move.to, { dir: `${move.to.dir}/other` }),
  ],
  ['it holds other nodes’ data', ['SETUP-MOVE-SHARED'], (move) => move.paths.push(pathsOf(move.from).data)],
  [
    'a disk is mounted deep inside',
    ['SETUP-MOVE-MOUNT'],
    ({ paths }) => vi.spyOn(links, 'mountsIn').mockResolvedValueOnce([`${paths[0]}/storage/CHUNKS`]),
  ],
  [
    'a name is not UTF-8',
    ['SETUP-MOVE-NAME'],
    ({ paths }) => writeFileSync(Buffer.from(`${paths[0]}/\xff`, 'latin1'), ''),
  ],
  ['the new disk is full', ['SETUP-MOVE-SPACE'], fillDisk],
])('if %s, the move of a node is blocked by %j', async (_, rules, fault) => {
  const from = { ...nodeArgs('d1'), dir: dirForTest('deck-weigh-') };
  put(`${homeOf(from)}/storage/CHUNKS/rows`, 'rows');
  const move = { alias: 'd1', from, to: { ...from, hostId: 'h2' }, paths: [homeOf(from)] };
  fault(move);
  expect(blockers((await weigh([move])).findings)).toEqual(rules);
});

test('another file system at a reviewed mount point needs a confirmation', async () => {
  const disks = [{ point: '/', identity: { id: '0 1' } }];
  expect(await changedDisks(atOnce(), disks)).toMatchObject([{ rule: 'DISK-REPLACED', accept: 'word' }]);
});
