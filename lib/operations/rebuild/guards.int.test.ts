// @needs hosts=0
import { existsSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as inspect from '@/lib/cluster/installations/launch/inspect';
import * as records from '@/lib/cluster/installations/launch/records';
import * as routes from '@/lib/cluster/installations/launch/start-route';
import * as versions from '@/lib/cluster/installations/sessions/version';
import * as reported from '@/lib/cluster/records/reported-versions';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as checks from '@/lib/inventory/hosts/check-hosts';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import * as history from './history';
import { relaunchOf } from './launchers';
import { versionFindings } from './peers';
import { prepareHost } from './prepare-host';
import { requireHost } from './reinstall-facts';
import { reinstallFindings } from './reinstall-findings';
import { resetNode } from './reset-node';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

const { cluster } = caseOf(knownCluster(defaultHaSpec(hosts(3)), hosts(3)), {}, {});

/** Returns a host with its own fstab. File modes do not stop root, so the write test is replaced too. */
function host(state: string) {
  const dir = dirForTest('deck-rebuild-');
  put(`${dir}/fstab`, state === 'unmounted' ? `/dev/sdz ${dir}/disk ext4 defaults 0 0\n` : '');
  put(`${dir}/disk/rows`, 'rows');
  const ctx = localContext();
  const { exec } = ctx.conn;
  ctx.conn.exec = (command, options) =>
    exec(
      command.replaceAll('/etc/fstab', `${dir}/fstab`).replaceAll('[ -w "$d" ]', String(state !== 'closed')),
      options,
    );
  return { ctx, dir, disk: `${dir}/disk` };
}

test.each([
  ['mounted', 'done'],
  ['unmounted', 'REBUILD-UNMOUNTED'],
  ['closed', 'PREFLIGHT-WRITE'],
])('preparing a host whose disk is %s ends with %s', async (state, code) => {
  vi.spyOn(checks, 'checkHost').mockResolvedValue({});
  const { ctx, disk } = host(state);
  const args = { clusterId: 'c1', hostId: 'h1', dirs: [`${disk}/d1`], installDirs: [], relaunched: [] };
  expect(await outcome(prepareHost.apply(ctx, args))).toBe(code);
  expect(existsSync(`${disk}/d1`)).toBe(code === 'done');
});

test.each([
  ['mounted', 'done'],
  ['unmounted', 'REBUILD-UNMOUNTED'],
])('resetting a node whose disk is %s ends with %s', async (state, code) => {
  const { ctx, dir, disk } = host(state);
  const args = {
    id: '1',
    node: { ...nodeArgs('d1'), dir },
    without: [{ parameter: 'volumes', path: `${disk}/d1` }],
    gone: [],
    aside: [{ dir: disk, names: ['rows'] }],
  };
  expect(await outcome(resetNode.apply(ctx, args))).toBe(code);
  expect(existsSync(`${disk}/rows`)).toBe(code !== 'done');
});

test.each([
  ['ddb', 'record', []],
  ['other', 'record', [{ rule: 'REBUILD-USER', accept: 'read' }]],
  ['ddb', 'commands', [{ rule: 'REBUILD-LAUNCHER', accept: 'read' }]],
])('a node that ran as %s and starts by %s has the findings %j', async (user, by, expected) => {
  vi.spyOn(records, 'ownRecord').mockResolvedValue({ launcher: { kind: 'direct' }, settings: { user } });
  vi.spyOn(inspect, 'viewHost').mockResolvedValue({});
  vi.spyOn(routes, 'routeFor').mockResolvedValue({ by });
  vi.spyOn(history, 'hadUnit').mockResolvedValue(false);
  const { findings } = await relaunchOf(localContext(), nodeArgs('d1'), { on: {}, user: 'ddb' });
  expect(findings).toMatchObject(expected);
});

test.each([
  ['3.00.2', []],
  ['3.00.3', [{ rule: 'REBUILD-VERSION', accept: 'word' }]],
])('installing 3.00.2 beside nodes of %s has the findings %j', async (version, expected) => {
  vi.spyOn(versions, 'versionOf').mockResolvedValue(version);
  vi.spyOn(reported, 'reportedFor').mockResolvedValue('3.00.2');
  expect(await versionFindings(cluster.id, cluster.installations, '3.00.2')).toMatchObject(expected);
});

test.each([
  [cluster.hosts[0].address, 'done'],
  ['stranger', 'NOT-FOUND'],
])('choosing the host %s ends with %s', async (name, code) => {
  expect(await outcome(requireHost(cluster, name))).toBe(code);
});

const reinstall = (node, hasLicence = true) =>
  reinstallFindings(
    cluster,
    {
      address: 'h1',
      isMissing: true,
      installations: [{ hasLicence }],
      nodes: [{ alias: 'd1', lostKeys: [], directories: [], ...node }],
      launchers: [],
      peers: [],
      customFiles: [],
    },
    [],
  );

test.each([
  [{}, []],
  [{ lostKeys: ['/keys'] }, ['REBUILD-TDE-KEYS']],
  [{ isRunning: true }, ['REBUILD-RUNNING']],
])('the rebuild of a node with %j is blocked by %j', (node, rules) => {
  const found = reinstall(node).filter(forbids);
  expect(found.map(({ rule }) => rule)).toEqual(rules);
});

test('a rebuild without a licence needs a confirmation', () => {
  expect(reinstall({}, false)).toMatchObject([{ rule: 'REBUILD-LICENCE', accept: 'read' }]);
});
