// The figures at the top of Overview that do not come from the live status.
import type { DriftReport } from '@/lib/cluster/revisions/types';
import { counted, type Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import type { ReplicaReport } from '@/lib/operations/replicas/health/types';
import { isRunning } from '@/lib/state/condition';
import type { ClusterState } from '@/lib/state/types';
import type { Protection } from '@/lib/table-backups/policies/state';
import { worstOf } from '@/lib/table-backups/policies/verdict';
import type { AreaState, BackupFigure, Health, ReplicaFigure } from './types';

const NOT_CHECKED: Text = { en: 'Not checked', zh: '未检查' };

/** Good only if a current check found every chunk in order, and no data node has left since. */
export function replicaFigure(
  { nodes, placements }: Pick<ClusterState, 'nodes' | 'placements'>,
  report: Pick<ReplicaReport, 'checkedAt' | 'counts'> | undefined,
  area: AreaState | undefined,
): ReplicaFigure {
  const copies = placements.reduce((sum, each) => sum + each.copies, 0);
  const dataNodes = nodes.filter(holdsData);
  const offline = dataNodes.filter(({ inContact }) => inContact === 'no').length;
  const faulty = Object.values(report?.counts ?? {}).reduce((sum, count) => sum + count, 0);
  if (offline > 0)
    return {
      level: 'warning',
      value: offline === dataNodes.length ? { en: 'Offline', zh: '离线' } : { en: 'Reduced', zh: '不完整' },
      detail: { en: `${counted(offline, 'data node')} offline`, zh: `${offline} 个数据节点离线` },
    };
  if (faulty > 0)
    return {
      level: area?.level === 'critical' ? 'critical' : 'warning',
      value: { en: 'Faulty', zh: '异常' },
      detail: { en: `in ${counted(faulty, 'chunk')}`, zh: `涉及 ${faulty} 个 chunk` },
    };
  if (copies <= 1)
    return {
      level: 'info',
      value: { en: '1 copy', zh: '单副本' },
      detail: { en: 'no redundancy', zh: '没有冗余' },
    };
  if (dataNodes.some(({ catchingUp }) => catchingUp))
    return { level: 'unknown', value: { en: 'Catching up', zh: '正在同步' } };
  if (!report?.checkedAt || !area?.checked || area.level) return { level: 'unknown', value: NOT_CHECKED };
  return {
    value: { en: `${copies} copies`, zh: `${copies} 副本` },
    // The number of chunks would be as old as the last check.
    detail: { en: 'no faults found', zh: '未发现异常' },
  };
}

/** The time is that of the database whose last backup is oldest. */
export function backupFigure(
  protection: Pick<Protection, 'databases' | 'checkedAt'> | undefined,
): BackupFigure {
  const databases = protection?.databases.filter(({ exists }) => exists) ?? [];
  const verdict = worstOf(databases.map((each) => each.verdict));
  // Tables may have been created since the check.
  if (!verdict) return { last: protection?.checkedAt ? { en: 'None', zh: '无' } : NOT_CHECKED };
  const times = databases.flatMap(({ lastBackupAt }) => lastBackupAt ?? []);
  if (times.length === databases.length) return { last: Math.min(...times), verdict };
  if (databases.some(({ unreachable }) => unreachable))
    return { last: { en: 'Unreachable', zh: '无法访问' }, verdict };
  return {
    last: times.length === 0 ? { en: 'None', zh: '无' } : { en: 'Incomplete', zh: '不完整' },
    verdict,
  };
}

/** A comparison that could not read every file does not show that there is no drift. */
export function configFigure(
  { restartMarks = [], drift }: { restartMarks?: readonly unknown[]; drift?: readonly string[] },
  { problems }: Pick<DriftReport, 'problems'>,
): Health['figures']['config'] {
  const isKnown = drift && (drift.length > 0 || problems.length === 0);
  return { restarts: restartMarks.length, drift: isKnown ? drift.length : null };
}

/** Returns the versions of the running nodes, oldest first, or undefined if they all run the same. */
export function mixedVersions({ nodes }: Pick<ClusterState, 'nodes'>): string[] | undefined {
  const versions = new Set(nodes.filter(isRunning).flatMap(({ version }) => version ?? []));
  return versions.size > 1
    ? [...versions].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    : undefined;
}
