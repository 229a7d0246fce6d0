// What the review says about catalog names and about gaps in the restore point. Pure.
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { hasCatalogs } from '@/lib/protocols/dolphindb/catalogs';
import { some } from '@/lib/table-backups/backup/names';
import type { Manifest } from '@/lib/table-backups/restore-points/manifest';
import { fullName } from './names';
import { type Restored, recordOf, type WantedName } from './wanted';

export function attachFindings(names: WantedName[]): Finding[] {
  if (names.length === 0) return [];
  return [
    finding.info('RESTORE-CATALOG', {
      en: `Deck attaches these catalog names to their databases again, unless they are in use by then: ${some(names.map(fullName))}.`,
      zh: `Deck 将把以下 catalog 名称重新关联到对应的数据库（届时已被占用的除外）：${some(names.map(fullName), '、')}。`,
      seen: names.map((name) => `${fullName(name)}: ${name.database}`).join('\n'),
      remedy: {
        en: 'Permissions on a catalog apply to all its databases. After the restore, check them on the Data → Accounts page.',
        zh: 'catalog 的权限适用于其中的所有数据库。恢复后请在“数据 → 账户”页核对。',
        targets: ['page accounts'],
      },
    }),
  ];
}

/** Only a database that the restore creates can have lost its name or its policy. */
export function unrecordedFindings(databases: Restored[], whole: Manifest | undefined): Finding[] {
  const created = databases.filter(({ isNew }) => isNew);
  const names = created.filter(
    (each) => hasCatalogs(each.manifest.serverVersion) && !recordOf(each)?.catalogNames,
  );
  const policies = created.filter((each) => recordOf(each)?.retention === undefined);
  const unread = whole?.scheduledJobs?.unread;
  const parts: Text[] = [
    names.length > 0 && { en: 'catalog names', zh: 'catalog 名称' },
    policies.length > 0 && { en: 'retention policies', zh: '数据保留策略' },
    whole !== undefined && unread?.length !== 0 && { en: 'scheduled jobs', zh: '定时作业' },
  ].filter((each) => each !== false);
  if (parts.length === 0) return [];
  return [
    finding.info('RESTORE-NOT-RECORDED', {
      en: `The restore point has no complete record of the following, so Deck cannot tell whether there were any: ${parts.map(({ en }) => en).join(', ')}.`,
      zh: `该恢复点未完整记录以下内容，Deck 无法判断当时是否存在：${parts.map(({ zh }) => zh).join('、')}。`,
      seen: [...new Set([...names, ...policies].map(({ from }) => from)), ...(unread ?? [])].join('\n'),
      remedy: {
        en: 'After the restore, attach any catalog names with createSchema, and schedule any missing jobs again. If a database comes back with a retention policy, which can delete old rows, the run’s result says so.',
        zh: '恢复后请用 createSchema 关联所需的 catalog 名称，并重新创建缺少的定时作业。如果恢复的数据库带有数据保留策略（可能删除旧数据），任务结果中会有提示。',
      },
    }),
  ];
}
