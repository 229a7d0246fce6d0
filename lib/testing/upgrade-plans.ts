import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { stagesOf } from '@/lib/operations/upgrade/operation';
import type { UpgradeInput } from '@/lib/operations/upgrade/plan';
import { type RollbackInput, rollbackStages } from '@/lib/operations/upgrade/plan-rollback';
import type { Plan } from '@/lib/runs/plan';
import { type caseOf, clusterContext } from './case';

type Known = Parameters<typeof caseOf>[0];
type Asked = Partial<UpgradeInput> &
  Pick<UpgradeInput, 'package'> & { from?: string; leader?: string | null };

/** Where a backup finds the metadata of a cluster in the tests. */
export const settings = { ha: true, documents: [] };
const title = { en: 'Upgrade', zh: '升级' };

/** Plans an upgrade of a cluster with no other observed facts. */
export function planUpgrade(
  { cluster, hosts }: Known,
  { from = '2.00.11.3', leader = null, ...asked }: Asked,
): Plan {
  const stages = stagesOf({
    cluster: resolveLayout(cluster, hosts),
    method: 'own',
    upgradeId: 'u1',
    backupId: 'b1',
    settings,
    seen: { from: { version: from, variant: '' }, installations: [], leader },
    ...asked,
  });
  return { version: 1, kind: 'upgrade', title, stages };
}

/** Plans a rollback. */
export function planRollback(known: Known, asked: Partial<RollbackInput>): Plan {
  const from = { version: '2.00.11.3', variant: '' };
  const input = { upgradeId: 'u1', from, stamp: 'r1', compare: false, ...asked };
  return {
    version: 1,
    kind: 'upgrade-rollback',
    title,
    stages: rollbackStages(clusterContext(known), input),
  };
}
