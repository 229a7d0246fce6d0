import { type ClusterContext, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { controllersDownFindings, recoveryFindings } from '@/lib/cluster/rollout/gate-findings';
import { leaderLast, roundStages } from '@/lib/cluster/rollout/rounds';
import type { Finding } from '@/lib/core/findings/finding';
import { groupByHost, requireDownloadAddress } from '@/lib/operations/deploy/plan';
import { backupStages, recordBackupStage } from '@/lib/operations/metadata-backup/stages';
import type { PlanStage } from '@/lib/runs/plan';
import { stage } from '@/lib/runs/steps';
import { prepareStages, type UpgradeInput, upgradeBackup, upgradeContext } from './plan';
import { placePluginStages } from './plan-plugins';
import { newPrograms, replaceStep, verifyStages } from './steps';

type Installed = Pick<ClusterContext, 'installations'>;
type Seen = UpgradeInput['seen'];

const isController = ({ role }: NodeArgs) => role === 'controller';

/** Hosts with stopped nodes go first, because the other hosts' gates would wait for those nodes. The leader's goes last. */
function hostsInOrder({ installations }: Installed, { nodes: seen = [], leader }: Seen) {
  const offline = new Set(seen.filter(({ online }) => !online).map(({ alias }) => alias));
  const hosts = groupByHost(installations).map((group) => {
    const nodes = group.installations.flatMap(nodesIn);
    return { ...group, nodes, stopped: nodes.filter(({ alias }) => offline.has(alias)) };
  });
  const rank = ({ nodes, stopped }: (typeof hosts)[number]) => {
    if (stopped.length === nodes.length) return 0;
    if (stopped.some(isController)) return 1;
    return stopped.length > 0 ? 2 : 3;
  };
  return leaderLast(
    hosts.toSorted((a, b) => rank(a) - rank(b)),
    leader,
  );
}

/**
 * Returns what the gates of a replanned rolling upgrade would wait for. A host without running nodes skips its gate.
 * Pure.
 */
export function replanFindings(cluster: Installed, seen: Seen): Finding[] {
  const hosts = hostsInOrder(cluster, seen);
  const firstGate = hosts.findIndex(({ nodes, stopped }) => stopped.length < nodes.length);
  const awaited = firstGate < 0 ? [] : hosts.slice(firstGate + 1).flatMap(({ stopped }) => stopped);
  return [...controllersDownFindings(awaited.filter(isController)), ...recoveryFindings(seen.chunks)];
}

/** Plans a rolling upgrade: unpack everywhere, upgrade host by host with the leader's last, verify. The run can pause before each host. Pure; throws like `upgradeStages`. */
export function rollingStages(input: UpgradeInput): PlanStage[] {
  requireDownloadAddress(input.package);
  const context = upgradeContext(input);
  const { confirmed = false } = input;
  const [before, after, record] = verifyStages(context, input.package.version);
  const backup = upgradeBackup(input);
  const rounds = hostsInOrder(context, input.seen).flatMap(
    ({ address: name, hostId, installations, nodes }, at, all) => {
      const following = all.slice(at + 1).flatMap((each) => each.nodes);
      const later = following.filter(({ role }) => role === 'controller');
      const programs = installations.map((each) => newPrograms(context, each));
      const copies = backupStages(context, { ...backup, hosts: [hostId], record: false });
      const replace = installations.map((each) => replaceStep(context, each));
      return roundStages(context, { name, nodes, confirmed, programs, later }, [
        ...copies.map((each) => ({ ...each, key: 'backup', title: { en: 'back up', zh: '备份' } })),
        stage('replace-programs', { en: 'replace the binaries', zh: '替换程序' }, replace),
        ...placePluginStages({ ...context, installations }).map((each) => ({
          ...each,
          title: { en: 'install the plugins', zh: '安装插件' },
        })),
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
