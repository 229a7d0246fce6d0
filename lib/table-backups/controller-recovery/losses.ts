// What each way of recovery loses. Pure.

import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { joined } from '@/lib/cluster/workloads/words';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { counted } from '@/lib/core/text';
import { placementsOf } from '@/lib/core/topology/replicas';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { objectOf } from '@/lib/table-backups/restore/facts';
import { total } from '@/lib/table-backups/restore/select';
import { versionFindings } from '@/lib/table-backups/restore/source-findings';
import { accountSource } from './table-sources';
import type { Recovery, RecoveryInput } from './types';

const MAX_LINES = 50;

export const utc = (iso: string): string => `${iso.slice(0, 16).replace('T', ' ')} UTC`;
export const listed = (lines: string[]): string =>
  [
    ...lines.slice(0, MAX_LINES),
    ...(lines.length > MAX_LINES ? [`… +${lines.length - MAX_LINES}`] : []),
  ].join('\n');

/** Returns whether the replica settings let all copies of a chunk lie on these nodes. */
export function mayHoldAll(spec: ClusterSpec, lost: string[]): boolean {
  return placementsOf(spec).every(
    ({ groups, copies }) =>
      groups.filter((group) => group.some(({ alias }) => lost.includes(alias))).length >= copies,
  );
}

/** Returns the data nodes that lost their chunks with the host. */
export const emptyNodes = ({
  after,
  survivors,
  controller,
}: Pick<Recovery, 'after' | 'survivors' | 'controller'>): string[] =>
  dataHoldersOf(after).flatMap(({ alias, hostId }) =>
    hostId === controller.hostId && !survivors.includes(alias) ? alias : [],
  );

function keptRows(recovery: Recovery): Finding[] {
  const { survivors, rebuilds, after, known } = recovery;
  const lost = emptyNodes(recovery);
  if (survivors.length === 0)
    return [
      finding.error('RECOVERY-NO-DATA', {
        en: 'No data node has any chunks left, and a metadata backup holds no rows.',
        zh: '所有数据节点都已没有 chunk，而元数据备份不含表数据。',
        remedy: {
          en: 'Mount the data disks if they survived. Otherwise recover from table backups.',
          zh: '如果数据盘仍在，请先挂载；否则请从库表备份恢复。',
        },
      }),
    ];
  return [
    rebuilds &&
      finding.warning('RECOVERY-COLLECTS', {
        en: `The tables come back with the rows that are on ${survivors.join(', ')} now. Writes that were in progress may be lost or incomplete, dropped partitions may return, and catalogs may have to be created again.`,
        zh: `各表将恢复为 ${survivors.join('、')} 上现有的数据。当时正在进行的写入可能丢失或不完整，已删除的分区可能重新出现，catalog 可能需要重建。`,
        why: {
          en: 'DolphinDB cannot use chunks that are newer than the controller’s metadata, so the controller collects a new list from the data nodes. This needs a dfsMetaDir of its own, which Deck sets if there is none.',
          zh: 'DolphinDB 无法使用比控制节点元数据更新的 chunk，因此控制节点将从数据节点重新收集列表。这需要单独的 dfsMetaDir；如未配置，Deck 会自动设置。',
        },
        accept: 'read',
        remedy: {
          en: 'Keep all writers stopped until the run ends. Then check their latest rows.',
          zh: '任务结束前请停止所有写入，结束后核对最近写入的数据。',
        },
      }),
    mayHoldAll(after.spec, lost) &&
      finding.error('RECOVERY-LAST-REPLICAS', {
        en: `Partitions whose only replicas were on ${lost.join(', ')} are lost. Any table may lack rows, and queries will not say so.`,
        zh: `副本全部位于 ${lost.join('、')} 的分区已丢失。任何表都可能缺少数据，且查询不会报错。`,
        seen: listed(known.tables),
        covers: lost,
        deletes: 'rows',
        accept: 'word',
        remedy: {
          en: 'Recover from table backups instead, or restore the affected tables afterwards.',
          zh: '请改从库表备份恢复，或事后恢复受影响的表。',
        },
      }),
  ].filter((each) => each !== false);
}

function restoredRows({ sources, known, survivors, version }: Recovery): Finding[] {
  if (sources.length === 0 && survivors.length > 0)
    return [
      finding.error('RECOVERY-NO-TABLE-BACKUP', {
        en: 'Deck can read no table backup of this cluster.',
        zh: 'Deck 读取不到该集群的任何库表备份。',
        remedy: {
          en: 'Recover from the metadata copy and the surviving data nodes instead, or make the backups reachable.',
          zh: '请改从元数据副本和幸存的数据节点恢复，或先确保备份可以访问。',
        },
      }),
    ];
  const lines = sources.flatMap(({ manifest, tables, place }) =>
    tables.map(({ to, table }) => {
      const { takenAt } = manifest.databases.find(({ path }) => path === to.database) ?? manifest;
      return `${objectOf(to)}: ${utc(takenAt)}, ${counted(total(table.partitions, 'rows'), 'row')} (${place})`;
    }),
  );
  const saved = new Set(sources.flatMap(({ tables }) => tables.map(({ to }) => objectOf(to))));
  const missing = known.tables.filter((name) => !saved.has(name));
  return [
    lines.length > 0 &&
      finding.error('RECOVERY-ROWS-LOST', {
        en: 'Only these tables come back, as they were at the times shown. Everything written or created later is lost.',
        zh: '仅以下表会恢复到所示时间的状态，此后写入或创建的内容全部丢失。',
        seen: listed(lines),
        covers: sources.map(({ manifest }) => manifest.id),
        deletes: 'rows',
        accept: 'word',
        remedy: {
          en: 'Keep all writers stopped until the run ends. Then load the newer rows again from their source.',
          zh: '任务结束前请停止所有写入，结束后从数据源补录较新的数据。',
        },
      }),
    (missing.length > 0 || lines.length === 0) &&
      finding.error('RECOVERY-TABLES-LOST', {
        en: `${lines.length > 0 ? 'These' : 'All'} tables are lost, because the newest backups that Deck can read do not have them.`,
        zh: `${lines.length > 0 ? '以下' : '所有'}表将丢失，因为 Deck 能读取的最新备份中没有这些表。`,
        seen: listed(missing),
        covers: missing,
        deletes: 'rows',
        accept: 'word',
        remedy: {
          en: 'If an older restore point has them, or you find a backup later, restore it under Backups → Restore points.',
          zh: '如果较早的恢复点中有这些表，或之后找到了备份，可在“备份 → 恢复点”中恢复。',
          targets: ['page restore-points'],
        },
      }),
    survivors.length > 0 &&
      finding.error('RECOVERY-SETS-ASIDE', {
        en: `Deck empties ${survivors.join(', ')}, which may have newer rows than the backups. The files are set aside, so the disks need room for both.`,
        zh: `Deck 将清空 ${survivors.join('、')}，其中可能有比备份更新的数据。原文件仅被移走，磁盘须能同时容纳新旧两份。`,
        covers: survivors,
        accept: 'word',
        remedy: {
          en: 'To keep those rows, recover from the metadata copy and the surviving data nodes instead.',
          zh: '如需保留这些数据，请改从元数据副本和幸存的数据节点恢复。',
        },
      }),
    ...sources.flatMap(({ manifest }) => versionFindings({ manifest, serverVersion: version })),
  ].filter((each) => each !== false);
}

function accounts(recovery: Recovery): Finding {
  const { copy, saved, known, hasKeys } = recovery;
  const { takenAt: added, users = [], groups = [] } = accountSource(recovery)?.manifest ?? {};
  const ofPoint = [...users.map((name) => `user ${name}`), ...groups.map((name) => `group ${name}`)];
  const time = copy?.backup.createdAt ?? added;
  const parts: (Text | false)[] = [
    time
      ? {
          en: `Accounts, passwords, permissions and function views go back to ${utc(time)}.`,
          zh: `账户、密码、权限和函数视图将回到 ${utc(time)} 的状态。`,
        }
      : {
          en: 'All accounts, permissions and function views are lost, because no backup of them is in use.',
          zh: '没有可用的账户备份，所有账户、权限和函数视图都将丢失。',
        },
    !!copy &&
      !!added && {
        en: `Missing accounts are added from the table backup of ${utc(added)}.`,
        zh: `缺少的账户将从 ${utc(added)} 的库表备份补充。`,
      },
    !hasKeys && {
      en: 'The scheduled jobs of all nodes are lost, because the controller’s RSA keys are gone.',
      zh: '控制节点的 RSA 密钥已丢失，所有节点的定时作业都将丢失。',
    },
    hasKeys &&
      (copy
        ? {
            en: `The lost host’s scheduled jobs come from the metadata backup on ${copy.at.address}; newer ones are lost.`,
            zh: `丢失主机上的定时作业取自 ${copy.at.address} 上的元数据备份，此后新增的作业将丢失。`,
          }
        : {
            en: 'The lost host’s scheduled jobs are lost.',
            zh: '丢失主机上的定时作业将丢失。',
          }),
    !copy && {
      en: 'Deck creates its own account again, and admin gets the same password.',
      zh: 'Deck 会重建自己使用的账户，并为 admin 设置相同的密码。',
    },
  ];
  const { en, zh } = joined(
    parts.filter((each) => each !== false),
    ' ',
    '',
  );
  return finding.error('RECOVERY-ACCOUNTS', {
    en: `${en} The stream tables of the lost host do not come back.`,
    zh: `${zh}丢失主机上的流数据表无法恢复。`,
    seen: listed([
      ...known.jobs.filter((job) => !hasKeys || !saved.jobs.includes(job)).map((job) => `lost: job ${job}`),
      ...[...new Set([...saved.accounts, ...ofPoint])].map((name) => `kept: ${name}`),
    ]),
    covers: [time ?? 'all', ...(hasKeys ? [] : ['jobs'])],
    accept: 'word',
    remedy: {
      en: 'Afterwards, repeat the newer changes on the Data → Accounts page, and schedule the missing jobs again.',
      zh: '恢复后请在“数据 → 账户”页重做此后的变更，并重新创建缺少的定时作业。',
      targets: ['page accounts'],
    },
  });
}

export function lossFindings({ from, backupId }: RecoveryInput, recovery: Recovery): Finding[] {
  const { unusable, copy } = recovery;
  const passedOver = finding.warning('RECOVERY-BACKUPS-UNUSABLE', {
    en: 'These backups are missing, damaged or out of reach, so Deck does not use them.',
    zh: '以下备份缺失、已损坏或无法访问，Deck 不会使用。',
    seen: listed(unusable),
    remedy: {
      en: 'If one of them still exists, mount its disk or bring its host back, and review again.',
      zh: '如果其中某个备份仍然存在，请挂载其磁盘或恢复其主机，然后重新检查。',
    },
  });
  if (backupId && backupId !== 'none' && !copy) return [{ ...passedOver, severity: 'error' }];
  return [
    ...(from === 'metadata' ? keptRows(recovery) : restoredRows(recovery)),
    accounts(recovery),
    ...(unusable.length > 0 ? [passedOver] : []),
  ];
}
