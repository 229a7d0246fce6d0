import type { Cluster } from '@/lib/api/requests/clusters';
import type { RestorePoint } from '@/lib/api/requests/table-backups';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { ClientCommand } from '../context';
import { readOpen } from '../still-open';
import { CLUSTER, listCommand, STATE, timeOf } from './list';

type Point = RestorePoint & { clusterId: string; clusterName: string };

const conditions: Record<Point['condition'], Text> = {
  verified: { en: 'verified', zh: '已校验' },
  expired: { en: 'not verified recently', zh: '近期未校验' },
  unverified: { en: 'not verified', zh: '未校验' },
  damaged: { en: 'damaged', zh: '已损坏' },
  unreachable: { en: 'unreachable', zh: '无法访问' },
};

const FEW = 4;

const firstFew = (names: string[]): string =>
  [...names.slice(0, FEW), ...(names.length > FEW ? [`+${names.length - FEW}`] : [])].join(', ');

const contentsOf = ({ databases }: Point): string =>
  firstFew(databases.map(({ path, tables }) => `${path} (${firstFew(tables.map(({ name }) => name))})`));

const points = listCommand<Point>({
  key: 'backups',
  async read({ api, cluster, most }) {
    const found: Point[] = [];
    for (const { id, name } of cluster ? [cluster] : await api.list<Cluster>('/clusters'))
      for (const point of await api.list<RestorePoint>(`/clusters/${id}/restore-points`, {}, most))
        found.push({ ...point, clusterId: id, clusterName: name });
    return found.sort((a, b) => b.takenAt.localeCompare(a.takenAt));
  },
  columns: [
    ['ID', ({ id }) => id],
    [CLUSTER, ({ clusterName }) => clusterName],
    [{ en: 'TAKEN', zh: '备份时间' }, ({ takenAt }) => timeOf(takenAt)],
    [
      STATE,
      ({ status, condition }) =>
        status === 'deleting' ? { en: 'being deleted', zh: '正在删除' } : conditions[condition],
    ],
    [{ en: 'SIZE', zh: '大小' }, ({ sizeBytes }) => formatBytes(sizeBytes)],
    [{ en: 'DATABASES (TABLES)', zh: '数据库（表）' }, contentsOf],
  ],
  remark: [{ en: 'PIN', zh: '锁定' }, ({ pinReason }) => pinReason],
  empty: {
    en: 'There are no table backups. To make one: deck backups create CLUSTER',
    zh: '暂无表备份。创建备份：deck backups create CLUSTER',
  },
  hint: {
    en: 'To restore a table: deck backups restore CLUSTER ID --database DATABASE --table TABLE',
    zh: '恢复一张表：deck backups restore CLUSTER ID --database DATABASE --table TABLE',
  },
});

export const backups: ClientCommand = async (name, context) => {
  const exitCode = await points(name, context);
  const chosen = name || context.flags.cluster;
  const path = chosen ? `/open-items?clusterId=${(await context.api.cluster(chosen)).id}` : '/open-items';
  for (const { kind, cluster, message } of await readOpen(path, context))
    if (kind === 'waiting-backup') context.out.progress(`${cluster}: ${context.out.t(message)}`);
  return exitCode;
};
