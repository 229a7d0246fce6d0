import 'server-only';
import { z } from 'zod';
import { diskAway, repairBackup } from '@/lib/cluster/backup-files/errors';
import { readManifest } from '@/lib/cluster/backup-files/files';
import {
  keepAddressesStage,
  oldRaftAddresses,
  type Readdressed,
  readdressed,
} from '@/lib/cluster/backup-files/keep-addresses';
import { enginesStay, metadataKinds } from '@/lib/cluster/backup-files/kinds';
import type { BackupManifest } from '@/lib/cluster/backup-files/manifest';
import type { BackupView } from '@/lib/cluster/backup-files/types';
import { nodesIn } from '@/lib/cluster/records/layout';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { settleStage } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { heldStopStages, releaseStage } from '@/lib/cluster/rollout/stop-stages';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import type { Workload } from '@/lib/cluster/workloads/types';
import { findingOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { to } from '@/lib/runs/result';
import type { Case, Operation } from '../operation';
import { type BackupPaths, clusterCfgOf } from './items';
import { linksOnlyFindings } from './links-only';
import { backupPaths, installedVersion } from './paths';
import { restoreBackup } from './restore-backup';
import { rewindFindings } from './rewind-findings';
import { BY_HAND } from './sight';
import { backupStages, fitStage, type RestoreOptions, restoreStages } from './stages';
import { getBackup } from './store';
import { isLoss, missingHostsOf, troubleOf } from './verdict';

const Input = z.object({
  clusterId: z.string().max(64),
  id: z.string().max(64),
  what: z
    .array(z.enum(['metadata', 'configuration']))
    .min(1)
    .max(2),
});
type Input = z.infer<typeof Input>;

interface Facts {
  backup: BackupView;
  settings: BackupPaths;
  /** The cluster's current version; empty if unknown. */
  version: string;
  /** Files for which the backup holds only links. */
  linksOnly?: Finding[];
  works?: Workload[];
  moved?: Readdressed | undefined;
}
type It = Case<Input, Facts>;

/** Metadata names hosts and nodes, so it does not work on a different set of them. */
function otherNodes({ cluster, facts: { backup } }: It): Finding[] {
  const lacking = missingHostsOf(backup).join(', ');
  if (lacking)
    return [
      finding.error('RESTORE-HOSTS', {
        en: `This backup is partial: it has no files from ${lacking}. Restoring it would mix older and newer metadata.`,
        zh: `该备份不完整，缺少 ${lacking} 上的文件。用它恢复会使新旧元数据混在一起。`,
        remedy: {
          en: 'Choose a complete backup that matches the cluster’s current hosts.',
          zh: '请选择与集群当前主机一致的完整备份。',
        },
      }),
    ];
  const known = (location: { hostId: string; dir: string }) => `${location.hostId} ${location.dir}`;
  const has = new Set(backup.places.map(known));
  const now = new Set(cluster.installations.map(known));
  const names = [
    ...cluster.installations.filter((at) => !has.has(known(at))).map(({ address }) => address),
    ...backup.places.filter((location) => !now.has(known(location))).map(({ address }) => address),
  ];
  if (names.length === 0) return [];
  const hosts = [...new Set(names)].join(', ');
  return [
    finding.error('RESTORE-HOSTS', {
      en: `The backup does not match the cluster’s current hosts and installation directories. Affected hosts: ${hosts}.`,
      zh: `集群的主机或安装目录与备份不一致：${hosts}。`,
      remedy: {
        en: 'Choose a newer backup that matches the cluster’s current hosts. To use this backup instead, first undo the changes to the cluster’s hosts and installation directories.',
        zh: '请选择与集群当前主机一致的较新备份。如仍要使用此备份，请先撤销对集群主机和安装目录的变更。',
      },
    }),
  ];
}

/** A restore reads only the originals, and needs none of the files for a restore by hand. */
function damagedFiles(backup: BackupView): Finding[] {
  const isByHand = (line: string): boolean => BY_HAND.some((name) => line.startsWith(`${name}:`));
  const bad = backup.places.filter((place) => {
    const trouble = troubleOf(backup, place);
    return isLoss(trouble) && !(trouble?.seen.length && trouble.seen.every(isByHand));
  });
  if (bad.length === 0)
    return backup.places.flatMap(({ address, path, trouble }) =>
      trouble?.state === 'unmounted' ? findingOf(diskAway(address, path, trouble.seen)) : [],
    );
  const hosts = [...new Set(bad.map(({ address }) => address))].join(', ');
  return [
    finding.error('BACKUP-DAMAGED', {
      en: `Files of this backup are missing or damaged on ${hosts}.`,
      zh: `该备份在 ${hosts} 上的文件已缺失或损坏。`,
      remedy: repairBackup,
    }),
  ];
}

function otherVersion({ facts: { backup, version } }: It): Finding[] {
  if (!backup.version || !version || backup.version === version) return [];
  return [
    finding.error('RESTORE-VERSION', {
      en: `The backup is from version ${backup.version}, but the cluster runs ${version}.`,
      zh: `备份来自版本 ${backup.version}，集群当前版本为 ${version}。`,
      remedy: {
        en: 'Choose a backup from the same version. To undo an upgrade, roll back on the Maintenance → Upgrade page.',
        zh: '请选择相同版本的备份。如需撤销升级，请使用“运维 → 升级”页面的回退。',
        targets: ['page upgrade'],
      },
    }),
  ];
}

/** Warns that a restore loses data, since a backup holds no rows. */
function losses({ facts: { backup } }: It): Finding[] {
  const at = backup.createdAt.slice(0, 16).replace('T', ' ');
  const loses = finding.warning('RESTORE-LOSES', {
    en: `All changes made to rows, tables, accounts, passwords, permissions and jobs since ${at} UTC will be lost.`,
    zh: `集群将丢失 ${at} UTC 之后的全部变更：数据、表、账户、密码、权限和作业。`,
    accept: 'word',
    why: {
      en: `This backup contains metadata, not table rows. When you restore it, rows written after the backup remain on disk. The restored metadata has no record of those rows, so queries cannot find them. ${enginesStay.en}`,
      zh: `该备份只含元数据，不含表数据。备份之后写入的数据仍留在磁盘上，但恢复后的元数据中没有这些数据的记录，因此无法查询到。${enginesStay.zh}`,
    },
  });
  const apart = finding.warning('RESTORE-MOMENTS', {
    en: 'This backup was taken while the cluster was running. Each node’s files were copied at a slightly different time, so chunks that were being written during the backup may be missing.',
    zh: '该备份在集群运行时创建，各节点文件的复制时间略有先后，备份期间正在写入的 chunk 可能缺失。',
    accept: 'read',
  });
  return backup.consistency === 'quiet' ? [loses, apart] : [loses];
}

const READ_MS = 30_000;

/** The run's own check reports a host or manifest that cannot be read. */
async function readManifests({ places }: BackupView): Promise<BackupManifest[]> {
  const limits = { signal: AbortSignal.timeout(2 * READ_MS), step: { timeoutMs: READ_MS } };
  const found = await Promise.all(
    places.map(({ hostId, path }) =>
      withHost(hostId, (conn) => readManifest({ conn, ...limits }, path)).catch(() => undefined),
    ),
  );
  return found.flatMap((each) => each?.manifest ?? []);
}

function validate(it: It): Finding[] {
  const { cluster, input, facts } = it;
  const metadata = input.what.includes('metadata');
  const { linksOnly = [], works = [] } = facts;
  const clusterCfg = clusterCfgOf(cluster.installations, facts.settings);
  const size = formatBytes(facts.backup.sizeBytes);
  const away = finding.warning('RESTORE-AWAY', {
    en: `The cluster is unavailable during the restore. Deck stops the cluster, backs up its current state, restores up to ${size} of files and starts the cluster again.`,
    zh: `恢复期间集群不可用。Deck 将依次停止集群、备份当前状态、恢复文件（最多 ${size}），再启动集群。`,
    accept: 'word',
    routine: true,
  });
  const drift = finding.info('RESTORE-DRIFT', {
    en: 'The restore undoes configuration changes made after the backup. Deck will list the undone changes on the Config tab under Drift, where you can apply them again.',
    zh: '恢复会撤销备份之后的配置修改。这些修改将列在“配置 → 配置漂移”中，您可在那里重新应用。',
  });
  return [
    ...damagedFiles(facts.backup),
    ...otherNodes(it),
    ...(metadata && facts.moved && cluster.spec.ha ? [oldRaftAddresses] : []),
    ...linksOnly,
    ...(metadata ? [...otherVersion(it), ...losses(it), ...rewindFindings(works, clusterCfg)] : []),
    away,
    ...(input.what.includes('configuration') && !linksOnly.some(forbids) ? [drift] : []),
  ];
}

function plan({ id, at, cluster, input, facts: { backup, settings, version, moved } }: It) {
  const context = contextOf(cluster);
  const request: RestoreOptions = {
    id: backup.id,
    settings,
    what: input.what,
    stamp: `restore-${at.replaceAll(/[:.]/g, '-')}`,
    listed: backup.places,
  };
  const now = { kind: 'restore', consistency: 'stopped', programs: false } as const;
  return [
    fitStage(context, request),
    ...heldStopStages(context),
    // Lets the user undo the restore.
    ...backupStages(context, { ...now, id, settings, version }),
    ...restoreStages(context, request),
    ...(input.what.includes('configuration') ? keepAddressesStage(cluster, moved) : []),
    releaseStage(context),
    ...startStages(context),
    settleStage(context),
  ];
}

/** Backs up the current state, then restores a cluster's metadata or configuration. */
export const restore: Operation<Input, Facts> = {
  kind: 'restore',
  policy: { effect: 'change', resumeAfter: ['none'] },
  help: {
    summary: { en: 'Restore metadata or configuration from a backup', zh: '从备份恢复元数据或配置' },
    notes: '`id` is an id from `/clusters/{clusterId}/backups`.',
  },
  example: { id: 'BACKUP_ID', what: ['configuration'] },
  outcome: {
    changes: {
      en: 'The chosen parts of the backup replace the current files.',
      zh: '用备份中所选的部分替换当前文件。',
    },
    back: {
      en: 'Deck backs up the current state first. Restore that backup to return to it.',
      zh: 'Deck 会先备份当前状态，恢复该备份即可还原。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The files of the metadata backup are restored.', zh: '元数据备份中的文件已恢复。' },
    advice: { en: 'Check your data before clients write again.', zh: '请在客户端恢复写入之前核对数据。' },
    links: [to.health, to.overview],
  },
  family: 'metadataRestore',
  actions: [restoreBackup],
  input: Input,
  title: ({ cluster: { name } }) => ({ en: `Restore ${name} from a backup`, zh: `从备份恢复 ${name}` }),
  async gatherFacts(cluster: ResolvedCluster, input) {
    const { id, installations } = cluster;
    const backup = await getBackup(id, input.id);
    const manifests = await readManifests(backup);
    const kinds = input.what.flatMap((word) => (word === 'metadata' ? metadataKinds : [word]));
    const linksOnly = manifests.flatMap((manifest) => linksOnlyFindings(manifest, kinds));
    const works = await readWorkloads(
      id,
      input.what.includes('metadata') ? installations.flatMap(nodesIn) : [],
    );
    return {
      backup,
      works,
      moved: await readdressed(cluster, backup),
      settings: await backupPaths(id, { restoring: manifests.flatMap(({ items }) => items) }),
      version: await installedVersion(id),
      linksOnly,
    };
  },
  validate,
  plan,
};
