import { pathsOf } from '@/lib/cluster/installations/paths';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import { openUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { isUsedInDeck } from './neighbours';

/** Finishing or undoing a change may be the only way to get the cluster running again. */
async function isRepair({ clusterId, runId }: HostContext, plan: Plan): Promise<boolean> {
  if (runId || planSteps(plan).some((step) => effectsOf(step).rewinds)) return true;
  return (await openUpgradeOf(clusterId)) !== null;
}

/** Blocks replacing binaries that something else in Deck uses, even if that is stopped. A repair only asks. */
export async function sharedBinaries(
  ctx: HostContext,
  at: ResolvedInstallation,
  plan: Plan,
): Promise<Finding[]> {
  if (!(await isUsedInDeck(ctx, at, [pathsOf(at).programs], (other) => [pathsOf(other).programs]))) return [];
  return [
    finding.error('UPGRADE-SHARED-BINARIES', {
      en: `Another server or cluster in Deck uses the same binaries on ${at.address}. Its version would change too, without a backup`,
      zh: `Deck 中的另一个单节点或集群也在使用 ${at.address} 上的这套程序，其版本会在没有备份的情况下随之改变`,
      host: at.address,
      seen: pathsOf(at).programs,
      ...((await isRepair(ctx, plan)) && { accept: 'word' }),
      remedy: {
        en: 'Start the other one from its own copy of DolphinDB, then choose “Scan again…” on its Overview.',
        zh: '请让对方改用单独的一份 DolphinDB 启动，再在其概览页选择“重新扫描…”。',
        targets: ['operation rescan'],
        otherCluster: true,
      },
    }),
  ];
}
