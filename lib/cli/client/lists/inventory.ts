import type { Host } from '@/lib/api/requests/hosts';
import type { Package } from '@/lib/api/requests/packages';
import { formatBytes } from '@/lib/core/format/units';
import type { Text } from '@/lib/core/text';
import type { ClientCommand } from '../context';
import { listCommand, STATE, timeOf } from './list';

function hostState({ unreachable, lastError, checkedAt, findings }: Host): Text {
  if (unreachable) return { en: 'unreachable', zh: '无法连接' };
  if (lastError) return { en: `check failed (${lastError.code})`, zh: `检查失败（${lastError.code}）` };
  if (!checkedAt) return { en: 'not checked', zh: '未检查' };
  if (findings.some(({ severity }) => severity === 'error')) return { en: 'has errors', zh: '有错误' };
  if (findings.some(({ severity }) => severity === 'warning')) return { en: 'has warnings', zh: '有警告' };
  return { en: 'check passed', zh: '检查通过' };
}

export const hosts: ClientCommand = listCommand<Host>({
  key: 'hosts',
  read: async ({ api, cluster }) =>
    (await api.list<Host>('/hosts')).filter(
      (host) => !cluster || host.clusters.some(({ id }) => id === cluster.id),
    ),
  columns: [
    [{ en: 'HOST', zh: '主机' }, ({ name }) => name],
    ['SSH', ({ username, address, port }) => `${username}@${address}:${port}`],
    [STATE, hostState],
    [{ en: 'CORES', zh: '核数' }, ({ facts }) => facts && String(facts.cores)],
    [{ en: 'MEMORY', zh: '内存' }, ({ facts }) => facts && formatBytes(facts.memory.totalBytes)],
    [{ en: 'CLUSTERS', zh: '集群' }, (host) => host.clusters.map(({ name }) => name).join(',')],
  ],
  empty: {
    en: 'There are no hosts. Deck adds those of a cluster file when you deploy it: deck deploy FILE',
    zh: '暂无主机。部署时，Deck 会添加集群文件中的主机：deck deploy FILE',
  },
});

export const packages: ClientCommand = listCommand<Package & { inUse?: boolean }>({
  key: 'packages',
  async read({ api, cluster, most }) {
    const found = await api.list<Package>('/packages', {}, most);
    if (!cluster) return found;
    const { packageId } = await api.get<{ packageId?: string }>(`/clusters/${cluster.id}`);
    return found.map((each) => ({ ...each, inUse: each.id === packageId }));
  },
  columns: [
    ['ID', ({ id }) => id],
    [{ en: 'VERSION', zh: '版本' }, ({ version }) => version],
    [{ en: 'ARCH', zh: '架构' }, ({ arch }) => arch],
    [{ en: 'SIZE', zh: '大小' }, ({ sizeBytes }) => (sizeBytes ? formatBytes(sizeBytes) : undefined)],
    [{ en: 'ADDED', zh: '添加时间' }, ({ createdAt }) => timeOf(createdAt)],
    [
      { en: 'FILE', zh: '文件' },
      ({ fileName, inUse }) =>
        inUse ? { en: `${fileName} (in use)`, zh: `${fileName}（使用中）` } : fileName,
    ],
  ],
  empty: {
    en: 'There are no packages. To add one: deck upload FILE',
    zh: '暂无安装包。上传安装包：deck upload FILE',
  },
});
