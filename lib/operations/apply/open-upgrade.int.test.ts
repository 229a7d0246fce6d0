// @needs hosts=0
import { afterEach, expect, test, vi } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { hosts } from '@/lib/testing/hosts';
import { localCluster } from '@/lib/testing/local-cluster';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { withExtraNodes } from '../deploy/file/align';
import * as upgrades from '../upgrade/queries';
import { planChanges } from './changes';
import { ChangesInput } from './schemas';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

const spec = defaultHaSpec(hosts(1), { controllers: 1, ha: false });
const larger = withExtraNodes(spec, [
  { alias: 'computenode9', role: 'computenode', host: spec.hosts[0].address },
]);

const versions = { fromVersion: '3.00.2', toVersion: '3.00.3', toPackageId: 'new' };
const upgrade = {
  ...versions,
  method: 'rolling',
  runId: 'r1',
  backupId: 'b1',
  findings: [],
  settings: {},
  createdBy: 'anna',
};

test.each([
  ['changes nothing', 'verify-needed', [], {}],
  ['adds a node and finalizes', 'verify-needed', [], { ...larger, finalize: true }],
  ['adds a node', 'verify-needed', ['APPLY-UPGRADE-OPEN'], larger],
  ['does not name the new package', 'failed', ['APPLY-UNFINISHED'], {}],
  ['changes nothing', 'rollback-failed', ['APPLY-UNFINISHED'], {}],
])('a file that %s, during an upgrade in the state %s, is blocked by %j', async (_, state, rules, file) => {
  const { id: clusterId } = await localCluster(spec);
  const { id } = await db().upgrade.create({ data: { clusterId, state, ...upgrade } });
  vi.spyOn(upgrades, 'upgradePage').mockResolvedValue({
    open: { id, state, runId: 'r1', to: '3.00.3', offers: [] },
  });
  const { findings } = await planChanges(clusterId, ChangesInput.parse({ spec, ...file }));
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});
