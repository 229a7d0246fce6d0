// @needs hosts=0

import { afterEach, expect, test, vi } from 'vitest';
import * as plugins from '@/lib/cluster/plugins/inventory';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import * as paths from '@/lib/operations/metadata-backup/paths';
import { db } from '@/lib/platform/db/client';
import { hosts } from '@/lib/testing/hosts';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { settings } from '@/lib/testing/upgrade-plans';
import { clusterChecks } from './checks/cluster';
import * as edits from './checks/edited-files';
import * as running from './checks/gather-cluster';
import * as installed from './checks/gather-hosts';
import { upgrade } from './operation';
import { getUpgrade, upgradePage } from './queries';

withDatabase();
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
  await db().package.deleteMany();
});

const server = standaloneSpec(hosts(1)[0]);
const addPackage = (id: string) =>
  db().package.create({
    data: { id, fileName: `${id}.zip`, version: id, source: 'download', createdBy: 'anna' },
  });

test.each([
  ['all at once', 'done', {}],
  ['host by host', 'UPGRADE-METHOD', { method: 'rolling' }],
  ['with upgrade.sh', 'UPGRADE-METHOD', { method: 'script-offline' }],
  ['from an unknown package', 'UPGRADE-NO-VERSION', { from: null }],
  ['to a package that was removed', 'PACKAGE-GONE', { packageId: 'removed' }],
])(
  'reviewing the upgrade of a standalone server %s ends with %s',
  async (_, code, { from = '3.00.2', ...input }) => {
    for (const version of ['3.00.2', '3.00.3']) await addPackage(version);
    const { clusterId } = await storeCluster(server, { packageId: from });
    vi.spyOn(paths, 'backupPaths').mockResolvedValue(settings);
    vi.spyOn(installed, 'gatherInstallations').mockResolvedValue([]);
    vi.spyOn(running, 'gatherCluster').mockResolvedValue({});
    vi.spyOn(running, 'gatherRolling').mockResolvedValue({});
    vi.spyOn(edits, 'gatherEdits').mockResolvedValue([]);
    vi.spyOn(plugins, 'clusterPlugins').mockResolvedValue({ nodes: [] });
    const asked = { clusterId, packageId: '3.00.3', method: 'own', ...input };
    expect(await outcome(upgrade.gatherFacts(await resolveCluster(clusterId), asked))).toBe(code);
  },
);

test.each([
  ['responds', [], {}],
  ['does not respond', [/because it does not respond/], { leader: null }],
  [
    'is another one',
    [/Another server/],
    { leader: null, stranger: { en: 'Another server.', zh: '其他节点。' } },
  ],
])('the upgrade of a server that %s is blocked by %s', (_, messages, fault) => {
  const facts = { nodes: [], leader: 'local8848', standalone: true, ...fault };
  expect(clusterChecks(facts).filter(forbids)).toMatchObject(
    messages.map((why) => ({ rule: 'V-UPG-03', message: { en: expect.stringMatching(why) } })),
  );
});

test.each([
  [[], undefined],
  [['/opt/dolphindb/server/dolphindb.dos'], 'read'],
])('without the old package, the files %j that look edited need the consent %s', (edited, accept) => {
  const findings = edits.editFindings([{ address: 'h1', args: { from: '3.00.2' }, edited, compared: false }]);
  expect(findings.map((each) => [each.rule, each.accept])).toEqual([['UPGRADE-EDITS-UNKNOWN', accept]]);
});

test.each([
  ['its own', 'done'],
  ['another', 'NOT-FOUND'],
])('reading an upgrade through %s cluster ends with %s', async (which, code) => {
  const own = await newCluster();
  const versions = { fromVersion: '3.00.2', toVersion: '3.00.3', toPackageId: 'p' };
  const rest = { method: 'own', runId: 'r1', backupId: 'b1', findings: [], settings, createdBy: 'anna' };
  const { id: upgradeId } = await db().upgrade.create({ data: { clusterId: own, ...versions, ...rest } });
  const clusterId = which === 'its own' ? own : await newCluster();
  expect(await outcome(getUpgrade({ clusterId, upgradeId }))).toBe(code);
});

test('only a cluster that exists has an Upgrade page', async () => {
  const { clusterId } = await storeCluster(server);
  expect([await outcome(upgradePage(clusterId)), await outcome(upgradePage('gone'))]).toEqual([
    'done',
    'NOT-FOUND',
  ]);
});
