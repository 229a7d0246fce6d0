// @needs hosts=0
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as accounts from '@/lib/cluster/installations/sessions/confirm-account';
import * as sessions from '@/lib/cluster/installations/sessions/open-node';
import * as peers from '@/lib/cluster/observe/peers';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import * as revisions from '@/lib/cluster/revisions/store';
import { AppError } from '@/lib/core/errors/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as targets from '@/lib/inventory/hosts/target';
import * as options from '@/lib/operations/deploy/options/deployed';
import * as versions from '@/lib/operations/metadata-backup/paths';
import * as reinstall from '@/lib/operations/rebuild/reinstall-facts';
import * as joining from '@/lib/operations/scaling/joining';
import * as presence from '@/lib/operations/scaling/presence';
import { db } from '@/lib/platform/db/client';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import * as ssh from '@/lib/protocols/ssh/connect';
import { soundState } from '@/lib/state/layout';
import { declareLost } from '@/lib/table-backups/lost-hosts/operation';
import { signsOfLife } from '@/lib/table-backups/lost-hosts/signs-of-life';
import { hosts } from '@/lib/testing/hosts';
import { put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { demandsOf } from '@/lib/testing/review-demands';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { gatherRecovery } from './facts';
import { requireGone, stillRunning } from './former-nodes';
import * as reader from './reader';
import { recovered } from './record';

withDatabase();

const [lost, second, third, spare] = hosts(4).map(({ address }) => address);
const text = { en: 'No response.', zh: '无响应。' };
const peersSee = (seen: string) =>
  vi.spyOn(peers, 'askPeers').mockResolvedValue(new Map([[lost, { seen, listening: ['controller1'] }]]));

beforeEach(() => {
  peersSee('no');
  vi.spyOn(sessions, 'askIdentity').mockRejectedValue(new DdbError('DDB-UNREACHABLE', text));
  vi.spyOn(targets, 'targetFor').mockResolvedValue({});
  vi.spyOn(ssh, 'connectHost').mockResolvedValue({ ...localHost(), close() {} });
  vi.spyOn(reinstall, 'gatherReinstall').mockResolvedValue({ findings: [], lost: [], installations: [] });
  vi.spyOn(joining, 'joiningHosts').mockResolvedValue([{ id: 'spare', name: 'P4', address: spare }]);
  vi.spyOn(joining, 'hostFindings').mockResolvedValue([]);
  vi.spyOn(options, 'inheritedOptions').mockResolvedValue([]);
  vi.spyOn(accounts, 'joiningAccount').mockResolvedValue(undefined);
  vi.spyOn(versions, 'installedVersion').mockResolvedValue('3.00.2');
});
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
});

async function storedCluster(ha = false) {
  const installDir = `${dirForTest('deck-recovery-')}/ddb`;
  return resolveCluster((await storeCluster(defaultHaSpec(hosts(3), { ha }), { installDir })).clusterId);
}

async function review({ ha = false, away = [], input = {}, hasMetadata = false, isSilent = false }) {
  const cluster = await storedCluster(ha);
  vi.spyOn(revisions, 'lastApplied').mockResolvedValue({ documents: documentsOfSpec(cluster.spec) });
  const state = soundState(cluster.spec);
  for (const host of state.hosts) host.declaredLost = away.includes(host.address);
  if (hasMetadata) put(`${pathsOf(controllersOf(cluster)[0]).data}/DFSMetaLog.0`, 'databases');
  if (isSilent) vi.mocked(ssh.connectHost).mockRejectedValue(new AppError('SSH-UNREACHABLE', text));
  return gatherRecovery(cluster, { clusterId: cluster.id, from: 'metadata', ...input }, state);
}

test('nothing blocks a recovery on a host that is back without its files', async () => {
  expect(await review({})).toMatchObject({ findings: [], recovery: { repeats: false } });
});

test.each([
  ['several controllers', 'RECOVERY-HIGH-AVAILABILITY', { ha: true, away: [lost] }, 'several'],
  ['a lost majority', 'RECOVERY-HIGH-AVAILABILITY', { ha: true, away: [lost, second] }, 'no majority'],
  ['a second lost host', 'RECOVERY-HOST-SILENT', { away: [lost, third] }, third],
  ['a silent host and no spare', 'RECOVERY-HOST-SILENT', { isSilent: true }, 'does not respond'],
  ['a spare that is in the cluster', 'RECOVERY-SPARE', { input: { host: second } }, second],
  ['a relative directory', 'OFFSITE-DIRECTORY', { input: { directory: 'backups' } }, 'absolute'],
  ['metadata on the host', 'RECOVERY-METADATA-PRESENT', { hasMetadata: true }, 'still has', 'word'],
  ['a spare', 'RECOVERY-HOST-GONE', { input: { host: spare } }, 'not start again', 'answer'],
])('a recovery with %s is held up by %s', async (...[, rule, scene, words, accept]) => {
  const { findings } = await review(scene);
  expect(findings.map((each) => [each.rule, each.severity, each.accept, each.message.en])).toEqual([
    [rule, 'error', accept, expect.stringContaining(words)],
  ]);
});

test('a recovery cannot go back to an unknown restore point', async () => {
  await expect(review({ input: { from: 'tables', pointId: 'none' } })).rejects.toThrow(
    'no such restore point',
  );
});

test('a layout without a controller cannot be recovered', async () => {
  const cluster = { ...(await storedCluster()), installations: [] };
  expect(() => recovered(cluster, [], { rebuilds: false })).toThrow('no controller');
});

test.each([
  ['no', 'done'],
  ['yes', 'SETUP-HOST-LIVES'],
])('if the peers say %s about the former controller, the recovery goes on to %s', async (seen, code) => {
  const cluster = await storedCluster();
  peersSee(seen);
  const ctx = { ...localContext(), clusterId: cluster.id };
  expect(await outcome(requireGone.apply(ctx, { nodes: controllersOf(cluster) }))).toBe(code);
});

test.each([
  ['silent', { rule: 'LOST-CONFIRM', severity: 'warning', accept: 'answer' }],
  ['there', { rule: 'LOST-HOST-RESPONDS', severity: 'error', accept: undefined }],
])('declaring a host lost that is %s meets %j', async (found, expected) => {
  const cluster = await storedCluster();
  vi.spyOn(presence, 'presenceOf').mockResolvedValue(found);
  const signs = await signsOfLife(cluster, cluster.hosts.slice(0, 1));
  const loss = { hosts: [lost], saved: [], tables: [], files: [] };
  const findings = declareLost.validate({ cluster, facts: { hosts: [lost], signs, loss } });
  const { rule, severity, accept } = findings.at(-1);
  expect({ rule, severity, accept }).toEqual(expected);
});

test('a recovery stops if the former controller responds', async () => {
  const cluster = await storedCluster();
  const nodes = controllersOf(cluster);
  vi.mocked(sessions.askIdentity).mockResolvedValue({ alias: nodes[0].alias });
  expect(demandsOf(await stillRunning(nodes))).toEqual(['RECOVERY-STILL-RUNNING blocks']);
  const ctx = { ...localContext(), clusterId: cluster.id };
  expect(await outcome(requireGone.apply(ctx, { nodes }))).toBe('RECOVERY-STILL-RUNNING');
});

const load = {
  action: 'restore-tables',
  args: {
    node: nodeArgs('dn1'),
    workspace: '/backups/deck-restore-0000abcd',
    point: { id: 'p1', hostId: 'h1', address: lost, path: '/backups/p1', manifestSha256: '' },
    database: 'dfs://a',
    target: 'dfs://a',
    tables: [],
  },
};

test.each([
  ['metadata', [], []],
  ['table backups', [load], ['RECOVERY-FILES-MOVED answer']],
])('a recovery from metadata after an unfinished one from %s', async (_, steps, demands) => {
  vi.spyOn(reader, 'unfinishedRecovery').mockResolvedValue({ stages: [{ steps }] });
  expect(demandsOf((await review({})).findings)).toEqual(demands);
});
