import 'server-only';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import type { BackupPaths } from '@/lib/operations/metadata-backup/items';
import { locateParts } from '@/lib/operations/metadata-backup/paths';
import { db } from '@/lib/platform/db/client';
import { Prisma, type Upgrade } from '@/lib/platform/db/generated/client';
import { sameRunsAs } from '@/lib/runs/declaration';
import { getRunPlan } from '@/lib/runs/queries';
import type { ReviewContext } from '@/lib/runs/review-context';
import { json } from '@/lib/runs/store';
import type { Case, Operation } from '../operation';
import type { InstallationFacts } from './checks/facts';
import { type Gathered, gather } from './checks/gather';
import { pluginChecks } from './checks/plugins';
import { confirmByName, stagesOf, titleOf, upgrade } from './operation';
import { replanFindings } from './plan-rolling';
import { getUpgrade } from './queries';
import { changeUpgrade } from './record';
import { nothingReplaced, runsNewVersion } from './replacement-status';
import { OfUpgrade, UpgradeMethod } from './schemas';

interface ReplanFacts extends Gathered {
  upgrade: Upgrade;
  method: UpgradeMethod;
  /** Retake the backup: the old version may have run and written since the first one. */
  fresh: boolean;
  replaced: boolean;
  confirmed: boolean;
}

/** True if an earlier run of this upgrade accepted that unreplicated data becomes unavailable. */
async function wasConfirmed(runId: string): Promise<boolean> {
  const { stages } = await getRunPlan(runId);
  return stages.some(({ steps }) => steps.some(({ args }) => args.confirmed === true));
}

/** Searches again for the metadata of installations whose backup is still to be taken. A rollback needs the others' paths as they were. */
async function relocateMetadata(
  cluster: ResolvedCluster,
  { settings, seen }: Gathered,
  method: UpgradeMethod,
): Promise<BackupPaths> {
  const installations = cluster.installations.filter((_, at) =>
    nothingReplaced(
      method === 'rolling' ? seen.installations.slice(at, at + 1) : seen.installations,
      seen.from.version,
    ),
  );
  if (installations.length === 0 || seen.installations.some(({ error }) => error)) return settings;
  const aliases = installations.flatMap(nodesIn).map(({ alias }) => alias);
  const isDue = ({ alias }: BackupItem): boolean => alias === undefined || aliases.includes(alias);
  const kept = (settings.located ?? []).filter((item) => !isDue(item));
  return { ...settings, located: [...kept, ...(await locateParts(cluster, settings)).filter(isDue)] };
}

async function gatherFacts(
  cluster: ResolvedCluster,
  input: OfUpgrade,
  context: ReviewContext,
): Promise<ReplanFacts> {
  const { upgrade } = await getUpgrade(input, 'continue');
  const method = UpgradeMethod.parse(upgrade.method);
  const from = { version: upgrade.fromVersion, variant: upgrade.fromVariant };
  const settings = upgrade.settings as unknown as BackupPaths;
  const known = await gather(cluster, from, upgrade.toPackageId, settings, context);
  const isListed = async () => (await db().backup.count({ where: { id: upgrade.backupId } })) > 0;
  return {
    ...known,
    settings: await relocateMetadata(cluster, known, method),
    upgrade,
    method,
    fresh: nothingReplaced(known.seen.installations, from.version),
    // Leave a healthy cluster running. Stop an unhealthy one, because only that restarts a hung node.
    // In a rolling upgrade, each gate detects completed work itself.
    replaced: method !== 'rolling' && runsNewVersion(known.seen) && (await isListed()),
    confirmed: method === 'rolling' && (await wasConfirmed(upgrade.runId)),
  };
}

/** An unreachable host blocks planning, because its state decides whether the backup is still valid. */
function unreachableHostFindings(installations: InstallationFacts[]): Finding[] {
  const away = installations.filter(({ error }) => error);
  if (away.length === 0) return [];
  const names = [...new Set(away.map(({ host }) => host))];
  return [
    finding.error('UPGRADE-HOST-AWAY', {
      en: `Deck cannot plan the remaining steps because these hosts are unreachable: ${names.join(', ')}.`,
      zh: `以下主机没有响应，无法规划剩余步骤：${names.join('、')}。`,
      seen: away.map(({ host, error }) => `${host}: ${error?.code} ${error?.text.en}`).join('\n'),
      remedy: {
        en: 'Bring the hosts back online and try again. If a host is permanently lost, an administrator can click “Close upgrade without rollback…”. Deck then stops tracking the upgrade and changes nothing on the hosts.',
        zh: '请恢复这些主机后重试。若主机已永久丢失，管理员可强制结束该升级：这只会结束 Deck 中的升级流程，不会回退，也不会改动主机。',
        targets: ['operation upgrade-end'],
      },
    }),
  ];
}

/** Describes what happens to the running nodes. */
function stopFinding({ method, replaced }: ReplanFacts): Finding {
  const note = (message: Text, why: Text) => finding.info('UPGRADE-REST', { ...message, why });
  if (method === 'rolling')
    return note(
      { en: 'The upgrade continues one host at a time', zh: '将继续逐台升级主机' },
      {
        en: 'Deck will not stop the nodes again on hosts that are already upgraded.',
        zh: '已升级主机上的节点不会再次停止。',
      },
    );
  if (replaced)
    return note(
      { en: 'Nothing will be stopped', zh: '不会停止任何节点' },
      {
        en: 'All hosts have the new binaries. Deck will start any stopped nodes and verify the cluster.',
        zh: '所有主机的程序均已替换为新版本。Deck 将启动未运行的节点并验证集群。',
      },
    );
  return confirmByName(
    { en: 'The whole cluster will be stopped', zh: '将停止整个集群', routine: true },
    {
      en: 'Deck stops all running nodes again before it runs the remaining upgrade steps.',
      zh: '执行剩余步骤前，会再次停止当前运行的所有节点。',
    },
  );
}

const backupOf = ({ id, facts: { fresh, upgrade } }: Case<OfUpgrade, ReplanFacts>) =>
  fresh ? id : upgrade.backupId;

/** Replans the remaining steps of an upgrade, skipping completed work. */
export const continueUpgrade: Operation<OfUpgrade, ReplanFacts> = {
  name: 'continue-upgrade',
  ...sameRunsAs(upgrade),
  help: {
    summary: { en: 'Replan the remaining steps of an upgrade', zh: '重新规划升级的剩余步骤' },
    notes: '`upgradeId` defaults to the open upgrade.',
  },
  example: {},
  input: OfUpgrade,
  title: ({ cluster, facts: { method, seen } }) => titleOf(cluster, method, seen),
  gatherFacts: gatherFacts,
  validate: ({ cluster, facts }) => [
    ...unreachableHostFindings(facts.seen.installations),
    ...(facts.method === 'rolling' ? replanFindings(cluster, facts.seen) : []),
    // Stopped nodes cannot be queried, and the user answered the questions when the upgrade began.
    ...pluginChecks(facts.plugins, facts.method === 'script-online').filter((each) => !isQuestion(each)),
    stopFinding(facts),
  ],
  plan: (opCase) =>
    stagesOf({
      ...opCase.facts,
      cluster: opCase.cluster,
      upgradeId: opCase.input.upgradeId,
      backupId: backupOf(opCase),
    }),
  record: (tx, opCase, { id: runId }) =>
    changeUpgrade(tx, opCase.facts.upgrade, {
      runId,
      backupId: backupOf(opCase),
      settings: json(opCase.facts.settings),
      state: 'running',
      ...(opCase.facts.fresh && { dataBefore: Prisma.DbNull }),
    }),
};
