// What a restore of Deck does with each row of `Setting`. A key or field that is missing here does not compile.
import type { Text } from '@/lib/core/text';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import type { SettingPattern } from '@/lib/platform/db/write-setting';
import { ConfigurationSettings } from '@/lib/platform/settings/configuration';
import { StatusSettings } from '@/lib/platform/settings/status';
import { carried, has, higher, lower, neither, plain, present, protective, staysOn, titled } from './choices';
import type { Chooser, SettingGroup, Values } from './types';

export interface KeyedSetting<Name extends string = string> extends SettingGroup<Name> {
  /** The table whose id is in the key. */
  owner?: 'Cluster' | 'Host';
  /** Returns its fields, also if nothing is stored. They are written back as one object if a later value wins. */
  read: (stored: unknown) => Values;
}

const over =
  (defaults: Values) =>
  (stored: unknown): Values => ({ ...defaults, ...(stored as Values) });

const copy: Chooser<BackupSettings['copyTo']> = (backup, later, pair) =>
  later && !has(pair.merge.restored, 'Host', later.hostId) ? neither(backup) : present(backup, later, pair);

const metadataBackups: KeyedSetting<keyof BackupSettings> = {
  title: () => ({ en: 'Metadata backups', zh: '元数据备份' }),
  path: 'backups',
  owner: 'Cluster',
  read: over({ ...BackupSettings.parse({}), copyTo: undefined, metadataDirs: undefined }),
  fields: {
    enabled: staysOn({ en: 'Schedule', zh: '定时备份' }, 'everyHours', 'startAt'),
    // A shorter interval also pushes old backups out sooner.
    everyHours: protective({ en: 'Interval in hours', zh: '间隔小时数' }, neither),
    startAt: protective({ en: 'Start time', zh: '开始时间' }, neither),
    keep: protective({ en: 'Backups to keep', zh: '保留份数' }, higher),
    baseDir: protective({ en: 'Directory', zh: '目录' }, neither),
    copyTo: protective({ en: 'Second copy', zh: '另存副本' }, copy),
    metadataDirs: protective({ en: 'Metadata directories', zh: '元数据目录' }, neither),
  },
};

const status: KeyedSetting<keyof StatusSettings> = {
  title: () => ({ en: 'Monitoring', zh: '监控' }),
  path: '/settings/monitoring',
  read: over(StatusSettings.parse({})),
  fields: {
    watchedS: 'plain',
    idleS: protective({ en: 'Seconds between polls', zh: '轮询间隔秒数' }, lower),
    minutesH: protective({ en: 'Hours of detailed metrics', zh: '分钟级指标保留小时数' }, higher),
    historyD: protective({ en: 'Days of metrics', zh: '指标保留天数' }, higher),
  },
};

const configuration: KeyedSetting<keyof ConfigurationSettings> = {
  title: () => ({ en: 'Drift check', zh: '配置漂移检查' }),
  path: '/settings/general',
  read: over(ConfigurationSettings.parse({})),
  fields: { driftMinutes: protective({ en: 'Interval in minutes', zh: '间隔分钟数' }, lower) },
};

const source = (title: Text): KeyedSetting => ({
  title: () => title,
  path: '/settings/general',
  read: (address) => ({ address }),
  fields: { address: protective({ en: 'Address', zh: '地址' }, neither) },
});

/** These notes belong to runs that the backup lacks, so they are named but not copied. */
const hostNotes = (title: Text): KeyedSetting => ({
  title: () => title,
  path: '',
  owner: 'Cluster',
  read: (notes = []) => ({
    hosts: (notes as Values[]).flatMap(({ hostId, phase }) => (phase === 'over' ? [] : [hostId])).sort(),
  }),
  fields: { hosts: protective({ en: 'Hosts', zh: '主机' }, neither) },
});

export const keyedSettings: Record<SettingPattern, 'plain' | 'carried' | KeyedSetting> = {
  'backups:*': metadataBackups,
  status,
  configuration,
  'download-base': source({ en: 'Source of packages', zh: '安装包下载源' }),
  'image-repository': source({ en: 'Source of images', zh: '镜像仓库' }),
  'dedicated-user:*': {
    title: titled({ en: 'Host', zh: '主机' }),
    path: '/hosts',
    owner: 'Host',
    read: over({ user: undefined }),
    fields: { user: protective({ en: 'User that Deck works as', zh: '执行操作的用户' }, present) },
  },
  // It finds more faults, but writes to the cluster.
  'probe:*:writes': {
    title: () => ({ en: 'Write probe', zh: '写入探测' }),
    path: 'health',
    owner: 'Cluster',
    read: over({ enabled: false }),
    fields: { enabled: protective({ en: 'State', zh: '状态' }, neither, { form: 'switch' }) },
  },
  'probe:*:maintenance': hostNotes({ en: 'Hosts in maintenance', zh: '维护中的主机' }),
  'probe:*:lost': hostNotes({ en: 'Hosts declared lost', zh: '已声明丢失的主机' }),
  ...carried('two-factor', 'metrics-token', 'restore-hold', 'key-saved', 'data-migrations'),
  // What Deck has observed or done.
  ...plain('alert-channel-tests:*', 'alerts-stopped-on-purpose', 'deploy-options:*', 'removed-nodes:*'),
  ...plain('backup-directory:*', 'backup-directory-trouble:*', 'backup-start-failure:*'),
  ...plain('probe:*:boots', 'probe:*:data', 'probe:*:files', 'probe:*:leaders', 'probe:*:outages'),
  ...plain('https-default', 'probe:*:closed', 'probe:*:licences', 'probe:*:ports'),
  ...plain('probe:*:memory', 'probe:*:versions', 'found-sudo:*', 'node-process:*', 'split-credential:*'),
  ...plain('probe:*:skipped', 'probe:*:starts', 'key-mark', 'last-write', 'sealed-by-rule', 'steady-clock'),
};
