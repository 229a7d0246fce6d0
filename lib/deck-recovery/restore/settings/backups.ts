// Settings that protect the clusters' data.
import { isDeepStrictEqual } from 'node:util';
import { covers } from '@/lib/change-control/weakening';
import type { Selection } from '@/lib/table-backups/restore-points/selection';
import {
  common,
  has,
  higher,
  lower,
  neither,
  plain,
  present,
  protective,
  secret,
  staysOn,
  titled,
} from './choices';
import type { Chooser, Column, Table } from './types';

/** A key fits only the files at its own location. */
const encryption: Chooser = (backup, later, pair) =>
  isDeepStrictEqual(pair.backup.location, pair.later.location)
    ? present(backup, later, pair)
    : neither(backup);

const rate: Chooser<number> = (backup, later, pair) =>
  (backup && later ? lower : present)(backup, later, pair);

export const offsiteTarget: Table<Column<'OffsiteTarget'>> = {
  title: titled({ en: 'Off-site target', zh: '异地存储目标' }),
  path: '/settings/offsite',
  added: 'keep-and-confirm',
  fits: ({ location }, restored) => {
    const { hostId } = location as { hostId?: string };
    return !hostId || has(restored, 'Host', hostId);
  },
  removed: 'confirm',
  fields: {
    ...plain('id', 'name', 'createdAt'),
    location: protective({ en: 'Location', zh: '位置' }, neither, { form: 'json' }),
    secretSealed: secret({ en: 'Secret key', zh: '访问密钥' }),
    encryptionKeySealed: protective({ en: 'Encryption key', zh: '加密密钥' }, encryption, { form: 'secret' }),
    rateLimit: protective({ en: 'Rate limit in MB/s', zh: '限速（MB/s）' }, rate),
    clusterIds: protective({ en: 'Clusters that may use it', zh: '可使用的集群' }, common, { form: 'json' }),
  },
};

const moreTables: Chooser<Selection> = (backup, later) => {
  if (covers(backup, later)) return { value: backup };
  return covers(later, backup) ? { value: later } : neither(backup);
};

/** The schedule of a paused policy protected nothing, and has no next time. */
const schedule: Chooser = (backup, later, pair) =>
  pair.later.enabled ? present(backup, later, pair) : { value: backup };

const target: Chooser = (backup, later, pair) =>
  later && !has(pair.merge.restored, 'OffsiteTarget', later) ? neither(backup) : present(backup, later, pair);

export const backupPolicy: Table<Column<'BackupPolicy'>> = {
  title: titled({ en: 'Backup policy', zh: '备份策略' }),
  path: 'backups/tables',
  added: 'keep',
  fits: ({ offsiteTargetId: id }, restored) => !id || has(restored, 'OffsiteTarget', id),
  cleared: ['lastRunId', 'startError'],
  fields: {
    ...plain('id', 'clusterId', 'name', 'createdAt', 'createdBy'),
    ...plain('nextBackupAt', 'nextDrillAt', 'lastRunId', 'startError', 'scheduledSince'),
    enabled: staysOn(
      { en: 'State', zh: '状态' },
      'cron',
      'drillCron',
      'timeZone',
      'nextBackupAt',
      'nextDrillAt',
      'scheduledSince',
    ),
    selection: protective({ en: 'Limit to databases', zh: '限定数据库' }, moreTables, { form: 'json' }),
    includeSettings: staysOn({ en: 'Users and permissions', zh: '用户和权限' }),
    nodeAlias: protective({ en: 'Node', zh: '节点' }, neither),
    directory: protective({ en: 'Directory', zh: '目录' }, neither),
    cron: protective({ en: 'Backup schedule', zh: '备份计划' }, schedule, {
      brings: ['nextBackupAt', 'scheduledSince'],
    }),
    drillCron: protective({ en: 'Drill schedule', zh: '演练计划' }, schedule, { brings: ['nextDrillAt'] }),
    timeZone: protective({ en: 'Time zone', zh: '时区' }, neither),
    keepDaily: protective({ en: 'Daily backups to keep', zh: '每日备份的保留份数' }, higher),
    keepWeekly: protective({ en: 'Weekly backups to keep', zh: '每周备份的保留份数' }, higher),
    keepMonthly: protective({ en: 'Monthly backups to keep', zh: '每月备份的保留份数' }, higher),
    offsiteTargetId: protective({ en: 'Off-site target', zh: '异地存储目标' }, target),
  },
};

export const restorePoint: Table<Column<'RestorePoint'>> = {
  title: titled({ en: 'Restore point', zh: '恢复点' }),
  path: 'backups/tables',
  fields: {
    ...plain(
      'id',
      'clusterId',
      'policyId',
      'runId',
      'status',
      'hostId',
      'nodeAlias',
      'path',
      'serverVersion',
    ),
    ...plain('databases', 'hasSettings', 'manifestSha256', 'sizeBytes', 'newBytes', 'takenAt', 'createdBy'),
    ...plain('checkedAt', 'damage', 'pinNote'),
    pinned: staysOn({ en: 'Pin', zh: '锁定' }, 'pinNote'),
  },
};

/** A waiver that was given after the backup is lost, which costs one more question. */
export const checkWaiver: Table<Column<'CheckWaiver'>> = {
  title: ({ check, version }) => ({
    en: `Waiver of the check “${check}” on DolphinDB ${version}`,
    zh: `DolphinDB ${version} 上“${check}”检查的豁免`,
  }),
  path: 'upgrade/compatibility',
  key: ['clusterId', 'check', 'version'],
  removed: 'delete',
  fields: plain('clusterId', 'check', 'version', 'createdBy', 'createdAt'),
};
