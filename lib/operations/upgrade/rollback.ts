import 'server-only';
import { z } from 'zod';
import {
  type DataState,
  type NewData,
  newDataSince,
  readDataState,
} from '@/lib/cluster/backup-files/data-state';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { nodesIn } from '@/lib/cluster/records/layout';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatDuration } from '@/lib/core/format/units';
import { withSentence } from '@/lib/core/text';
import { isStandalone } from '@/lib/core/topology/roles';
import { versionName } from '@/lib/inventory/packages/name';
import { type PlannedPackage, plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { deployContext, distributeStages, groupByHost } from '@/lib/operations/deploy/plan';
import { type BackupPaths, clusterCfgOf } from '@/lib/operations/metadata-backup/items';
import { olderStreamingFindings, rewindFindings } from '@/lib/operations/metadata-backup/rewind-findings';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Upgrade } from '@/lib/platform/db/generated/client';
import { since } from '@/lib/runs/order';
import { getRunView } from '@/lib/runs/queries';
import { to } from '@/lib/runs/result';
import { serviceOf } from '@/lib/state/service';
import type { Case, Operation } from '../operation';
import { checkRollback, checkWritten } from './actions/check-rollback';
import { replacePrograms } from './actions/replace-programs';
import { restoreBinaries } from './actions/restore-binaries';
import { type RollbackInput, rollbackStages } from './plan-rollback';
import { upgradePolicy } from './policy';
import { getUpgrade, hasStartedAction, stagesOf } from './queries';
import { changeUpgrade, describeUpgrade } from './record';
import { dataLossOf, type Evidence, messages, stopWriters } from './rollback-evidence';
import { OfUpgrade } from './schemas';
import { dataStopStageKey, START_STAGE_KEY, wasCheckedAndStopped } from './state';

const Input = OfUpgrade.extend({
  /** Rolling upgrades only: keep the current metadata. Defaults to true. */
  keepMetadata: z.boolean().optional(),
});
type Input = z.infer<typeof Input>;

interface Facts {
  upgrade: Upgrade;
  /** The image that the containers ran before the upgrade. */
  image?: PlannedPackage;
  backup: RollbackInput['backup'];
  evidence: Evidence;
  written: NewData[];
  /** The upgrade's whole-cluster downtime in ms; absent if it never got that far. */
  awayMs?: number;
  works?: Workload[];
}
type RollbackCase = Case<Input, Facts>;

async function wasStarted(upgrade: Upgrade): Promise<boolean> {
  const { runId, clusterId } = upgrade;
  // Any later run may have started something.
  if ((await db().run.count({ where: { clusterId, id: { not: runId }, ...since(upgrade) } })) > 0)
    return true;
  const { stages } = await getRunView(runId);
  return stages
    .filter(({ key }) => START_STAGE_KEY.test(key))
    .some(({ steps }) => steps.some(({ attempt }) => attempt > 0));
}

const ASK_MS = 5000;

async function evidenceOf(
  upgrade: Upgrade,
  cluster: ResolvedCluster,
): Promise<Pick<Facts, 'evidence' | 'written'>> {
  if (!(await wasStarted(upgrade))) return { evidence: 'never-started', written: [] };
  // Not `dataAfter`: clients write as soon as the new version is up, long before that is recorded.
  const before = upgrade.dataBefore as unknown as DataState | null;
  const now = before ? await onLeaderOf(cluster, ASK_MS, readDataState).catch(() => undefined) : undefined;
  if (!before || !now) {
    // A standalone server may have been started outside Deck since.
    const stayedDown = !isStandalone(cluster.spec) && wasCheckedAndStopped(await stagesOf(upgrade));
    return { evidence: stayedDown ? 'asked' : 'unknown', written: [] };
  }
  const written = newDataSince(before, now);
  return { evidence: written.length > 0 ? 'written' : 'none', written };
}

async function oldImage({ containerized }: ResolvedCluster, { fromPackageId: id }: Upgrade) {
  const found = containerized && id ? await db().package.findUnique({ where: { id } }) : null;
  return found?.image ? { image: plannedPackage(found) } : {};
}

async function upgradeDowntime({ runId }: Upgrade): Promise<Pick<Facts, 'awayMs'>> {
  const { stages } = await getRunView(runId);
  const steps = (key: string) => stages.find((stage) => stage.key === key)?.steps ?? [];
  const from = steps(dataStopStageKey(stages))[0]?.startedAt;
  const to = steps('nodes-ready').at(-1)?.endedAt;
  return from && to ? { awayMs: Date.parse(to) - Date.parse(from) } : {};
}

async function gatherFacts(cluster: ResolvedCluster, input: Input): Promise<Facts> {
  const known = await checkWrittenData(cluster, input);
  const works = await readWorkloads(
    cluster.id,
    known.backup && !known.backup.keepMetadata ? cluster.installations.flatMap(nodesIn) : [],
  );
  return {
    ...known,
    works,
    ...(await oldImage(cluster, known.upgrade)),
    ...(await upgradeDowntime(known.upgrade)),
  };
}

/** Returns the backup that a rollback restores; undefined while nothing has been replaced. A rolling upgrade backs up each host at a different time, so its metadata is kept by default. */
export async function rollbackSource(
  upgrade: Upgrade,
  keepMetadata = true,
): Promise<RollbackInput['backup']> {
  const settings = upgrade.settings as unknown as BackupPaths;
  const id = upgrade.backupId;
  if (upgrade.method === 'rolling')
    return (await hasStartedAction(upgrade, replacePrograms))
      ? { id, settings, byHost: true, keepMetadata }
      : undefined;
  return (await db().backup.findUnique({ where: { id } })) ? { id, settings } : undefined;
}

async function checkWrittenData(cluster: ResolvedCluster, input: Input): Promise<Facts> {
  const { upgrade, view } = await getUpgrade(input, 'roll-back');
  const backup = await rollbackSource(upgrade, input.keepMetadata);
  const known = (evidence: Facts['evidence']) => ({ upgrade, backup, evidence, written: [] });
  if (!backup) return known('not-replaced');
  if (backup.keepMetadata) return known('kept');
  // Once a run has found new data on the hosts, that result still applies.
  if ([view.refused, view.error].some((error) => error?.code === 'ROLLBACK-NEW-DATA'))
    return known('written');
  return { upgrade, backup, ...(await evidenceOf(upgrade, cluster)) };
}

const mixedMetadataWarning = finding.warning('UPGRADE-CONFIRM', {
  en: 'After this rollback, the metadata will be inconsistent across hosts, because each host’s metadata will date from a different time',
  zh: '回退后，各主机的元数据将来自不同的时间点，彼此不一致',
  accept: 'word',
  why: {
    en: 'Restore the metadata backups only if the old DolphinDB version cannot read the current metadata. A rolling upgrade backs up each host at a different time, and some hosts may not be upgraded yet. Each upgraded host gets back the metadata that it had just before its own upgrade. Hosts that are not upgraded keep their current metadata. As a result, Raft logs and chunk metadata become inconsistent across hosts. The controllers may lose their newest Raft log entries, and chunks written during the upgrade may be lost.',
    zh: '每台主机都在自身升级前才备份，备份时间各不相同；尚未升级的主机则保留当前元数据。因此回退后，各主机的 Raft 日志和 chunk 元数据会不一致。若多数控制节点的 Raft 日志较旧，其余控制节点可能丢失较新的日志记录。升级期间写入的 chunk 可能丢失。仅当旧版本无法读取当前元数据时，才应恢复元数据。',
  },
});

const alreadyDown = {
  en: 'The cluster is unavailable already. It serves clients again once the rollback has started the old version.',
  zh: '集群当前已不可用。回退启动旧版本后，服务即可恢复。',
  remedy: {
    en: 'Roll back now, unless you have fixed what keeps the new version from running.',
    zh: '除非已排除新版本无法运行的原因，否则请立即回退。',
  },
};

function downtimeFinding({ state, facts: { awayMs } }: RollbackCase): Finding {
  const duration = awayMs && formatDuration(awayMs);
  const message = duration
    ? {
        en: `The cluster is unavailable during the rollback. Expect about as much downtime as the upgrade caused: ${duration}.`,
        zh: `回退期间集群不可用。预计停机时间与升级时相近，约 ${duration}。`,
      }
    : {
        en: 'The cluster is unavailable while it is stopped, restored and restarted. This usually takes minutes.',
        zh: '回退需要停止、恢复并重新启动集群，期间集群不可用，通常持续数分钟。',
      };
  const why = {
    en: 'The rollback also restores the plugins, modules and scripts from before the upgrade. Where a standalone server keeps its files among the binaries, your own plugins and modules stay as they are. Deck moves the files that it replaces to the .deck/aside directory.',
    zh: '回退还会将插件、模块和脚本恢复到升级前的状态，被替换的文件会移至 .deck/aside 目录。若程序目录中存有单节点的文件，您自己的插件和模块保持不变。',
  };
  return finding.info('ROLLBACK-AWAY', { ...(serviceOf(state).reads === 'no' ? alreadyDown : message), why });
}

function workFindings({
  cluster,
  facts: { upgrade, backup, evidence, works = [] },
}: RollbackCase): Finding[] {
  // If no node has run since the backup, nothing goes back in time.
  if (!backup || evidence === 'never-started') return [];
  const clusterCfg = clusterCfgOf(cluster.installations, backup.settings);
  return [
    ...(backup.keepMetadata ? [] : rewindFindings(works, clusterCfg)),
    ...olderStreamingFindings(upgrade.toVersion, upgrade.fromVersion, clusterCfg),
  ];
}

function validate(opCase: RollbackCase): Finding[] {
  const { backup, evidence } = opCase.facts;
  const note = messages[evidence];
  const away = backup ? [downtimeFinding(opCase)] : [];
  return [
    ...(note ? [finding.info('ROLLBACK-NEW-DATA', note)] : []),
    ...(backup?.byHost && !backup.keepMetadata ? [mixedMetadataWarning] : []),
    ...workFindings(opCase),
    ...away,
  ];
}

function imageStages(cluster: ResolvedCluster, image: PlannedPackage) {
  const input = { cluster, hosts: cluster.hosts, package: image, licence: { id: '', sha256: '' } };
  return distributeStages(deployContext(input, cluster.installations), groupByHost(cluster.installations));
}

/** Restores the version from before an upgrade. */
export const rollback: Operation<Input, Facts> = {
  kind: 'upgrade-rollback',
  policy: upgradePolicy,
  help: {
    summary: { en: 'Roll back an upgrade', zh: '回退升级' },
    notes: '`upgradeId` defaults to the open upgrade.',
  },
  example: {},
  outcome: {
    changes: { en: 'The nodes return to the previous version.', zh: '节点恢复为原版本。' },
    back: {
      en: 'Upgrade again. That does not bring back data that the rollback undoes.',
      zh: '重新升级，但因回退而丢失的数据不会恢复。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The upgrade is rolled back.', zh: '升级已回退。' },
    links: [to.upgrade],
    describe: describeUpgrade,
  },
  family: 'rollback',
  actions: [checkRollback, checkWritten, restoreBinaries],
  input: Input,
  title({ cluster: { name }, facts: { upgrade } }) {
    const version = versionName({ version: upgrade.fromVersion, variant: upgrade.fromVariant });
    return { en: `Roll ${name} back to ${version}`, zh: `将 ${name} 回退到 ${version}` };
  },
  gatherFacts,
  validate,
  summary: ({ facts: { upgrade, backup, evidence } }, findings) => {
    const version = versionName({ version: upgrade.fromVersion, variant: upgrade.fromVariant });
    return {
      changes: withSentence(
        { en: `Every node returns to ${version}.`, zh: `所有节点恢复为 ${version}。` },
        evidence === 'none' ? stopWriters : undefined,
      ),
      dataLoss: dataLossOf(evidence, findings),
      ...((!backup || backup.keepMetadata) && { back: { en: 'Upgrade again.', zh: '重新升级。' } }),
    };
  },
  plan: ({ at, cluster, input: { upgradeId }, facts: { upgrade, image, backup, evidence } }) => [
    // The image may have been removed since. Find out before any node stops.
    ...(image ? imageStages(cluster, image) : []),
    ...rollbackStages(contextOf(cluster), {
      upgradeId,
      from: { version: upgrade.fromVersion, variant: upgrade.fromVariant },
      stamp: `rollback-${at.replaceAll(/[:.]/g, '-')}`,
      compare: evidence === 'unknown' || evidence === 'never-started',
      ask: evidence === 'none',
      ...(backup && { backup }),
    }),
  ],
  async record(tx, { cluster, input: { upgradeId }, facts }, { id: runId, actor }) {
    const { upgrade, backup, evidence, written } = facts;
    await changeUpgrade(tx, upgrade, {
      rollbackRunId: runId,
      endedBy: actor.userName,
      // With a backup to restore, the run checks the hosts first and sets this state itself.
      ...(!backup && { state: 'rolling-back' }),
    });
    await writeAudit(tx, actor, {
      action: 'upgrade.roll-back',
      ...about('cluster', cluster.id, cluster.name),
      details: {
        upgradeId,
        runId,
        evidence,
        written: written.map(({ database }) => database),
        losesData: backup !== undefined && !backup.keepMetadata,
      },
    });
  },
};
