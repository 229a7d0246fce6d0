import { nodesIn } from '@/lib/cluster/records/layout';
import { leaderLast, roundStages } from '@/lib/cluster/rollout/rounds';
import { groupByHost, requireDownloadAddress } from '@/lib/operations/deploy/plan';
import { backupStages, recordBackupStage } from '@/lib/operations/metadata-backup/stages';
import type { PlanStage } from '@/lib/runs/plan';
import { stage } from '@/lib/runs/steps';
import { prepareStages, type UpgradeInput, upgradeBackup, upgradeContext } from './plan';
import { newPrograms, replaceStep, verifyStages } from './steps';

/** Plans a rolling upgrade: unpack everywhere, upgrade host by host with the leader's last, verify. The run can pause before each host. Pure; throws like `upgradeStages`. */
export function rollingStages(input: UpgradeInput): PlanStage[] {
  requireDownloadAddress(input.package);
  const context = upgradeContext(input);
  const { confirmed = false } = input;
  const [before, after, record] = verifyStages(context, input.package.version);
  const backup = upgradeBackup(input);
  const hosts = groupByHost(context.installations).map((group) => ({
    ...group,
    nodes: group.installations.flatMap(nodesIn),
  }));
  const rounds = leaderLast(hosts, input.seen.leader).flatMap(
    ({ address: name, hostId, installations, nodes }, at, all) => {
      const following = all.slice(at + 1).flatMap((each) => each.nodes);
      const later = following.filter(({ role }) => role === 'controller');
      const programs = installations.map((each) => newPrograms(context, each));
      const copies = backupStages(context, { ...backup, hosts: [hostId], record: false });
      const replace = installations.map((each) => replaceStep(context, each));
      return roundStages(context, { name, nodes, confirmed, programs, later }, [
        ...copies.map((each) => ({ ...each, key: 'backup', title: { en: 'back up', zh: '备份' } })),
        stage('replace-programs', { en: 'replace the binaries', zh: '替换程序' }, replace),
      ]);
    },
  );
  const stages = [
    ...prepareStages(context),
    ...before,
    ...rounds,
    recordBackupStage(context, backup),
    ...after,
    ...record,
  ];
  return stages.map((each, at) =>
    stages[at + 1]?.key.startsWith('gate@') ? { ...each, pauseAfter: true } : each,
  );
}
