import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { below } from '@/lib/core/lint/version';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';

/** From DolphinDB's release notes. Those of 3.00.3 and 2.00 name no such fix. */
const dropCanHang = (version: string): boolean =>
  [
    ['0', '3.00.2.7'],
    ['3.00.3', '3.00.4.3'],
  ].some(([from = '', fixed = '']) => !below(version, from) && below(version, fixed));

/** Returns what to confirm before Deck drops a table that clients may still write to. */
export function dropFindings(version: string): Finding[] {
  if (!dropCanHang(version)) return [];
  return [
    finding.warning('RESTORE-DROP-HANGS', {
      en: `On DolphinDB ${version}, dropping a table while a client writes to it can hang the cluster. Confirm that no client writes to the tables that Deck will drop.`,
      zh: `在 DolphinDB ${version} 上，删除正在被写入的表可能导致集群卡住。请确认没有客户端向 Deck 将要删除的表写入数据。`,
      accept: 'answer',
      remedy: {
        en: 'Stop or restart those clients first, or keep the tables for now. The defect is fixed in 3.00.2.7, 3.00.4.3 and 3.00.5.',
        zh: '请先停止或重启这些客户端，或暂时保留这些表。该缺陷已在 3.00.2.7、3.00.4.3 和 3.00.5 中修复。',
      },
    }),
  ];
}

/** Returns the server's known defects that a restore or drill can meet. `renamed` describes the tables that it renames. */
export function defectFindings(version: string, renamed: { isDimension: boolean }[]): Finding[] {
  const defects = [
    !hasArrived(version, ['1.30.22.2', '2.00.10.2']) && {
      en: 'A restore beside other transactions can leave inconsistent metadata (fixed in 2.00.10.2).',
      zh: '恢复与其他事务并发时，可能导致元数据不一致（2.00.10.2 已修复）。',
    },
    renamed.some(({ isDimension }) => isDimension) &&
      !hasArrived(version, ['1.30.22', '2.00.10']) && {
        en: 'Renaming a dimension table during a query can deadlock (fixed in 2.00.10).',
        zh: '查询维度表期间重命名该表可能导致死锁（2.00.10 已修复）。',
      },
    renamed.length > 0 &&
      below(version, '3.00.1.4') && {
        en: 'A drop followed by a rename during a checkpoint can lose metadata (fixed in 3.00.1.4).',
        zh: '在检查点期间先删除表再重命名表，可能丢失元数据（3.00.1.4 已修复）。',
      },
  ].filter((each) => each !== false);
  if (defects.length === 0) return [];
  return [
    finding.warning('RESTORE-OLD-SERVER', {
      en: `DolphinDB ${version} may have defects that affect restores. ${defects.map(({ en }) => en).join(' ')}`,
      zh: `DolphinDB ${version} 可能存在影响恢复的缺陷。${defects.map(({ zh }) => zh).join('')}`,
      remedy: {
        en: 'Upgrade DolphinDB, or back up the metadata first and restore while the cluster is idle.',
        zh: '请升级 DolphinDB，或先备份元数据，再在集群空闲时恢复。',
      },
    }),
  ];
}
