import type { Cluster } from '@/lib/api/requests/clusters';
import { ago } from '@/lib/core/format/when';
import { environmentWords } from '@/lib/core/names/cluster-environment';
import type { Text } from '@/lib/core/text';
import { isCriticalRisk, severityOf } from '@/lib/health/groups';
import { configWords } from '@/lib/health/words';
import { arrangeFleet } from '@/lib/monitoring/overview/fleet';
import { backupWords } from '@/lib/table-backups/policies/verdict-words';
import type { ClientCommand } from '../context';
import { badgeOf, stateOf } from '../status';
import { CLUSTER, listCommand, STATE } from './list';

/** The order of the Clusters page, where drafts and destroyed clusters come last. */
function worstFirst(all: Cluster[]): Cluster[] {
  const rows = all
    .filter(({ deployed }) => deployed)
    .map((cluster) => {
      const { name, environment, health, attention } = cluster;
      return {
        cluster,
        name,
        environment,
        version: '',
        severity: severityOf(health?.current),
        state: attention?.condition ?? 'unseen',
        down: health ? health.total - health.running : 0,
        alerts: attention?.openIncidents ?? 0,
        hasCriticalRisk: health?.reasons.some(isCriticalRisk) ?? false,
        risks: health?.risks ?? 0,
      };
    });
  return [
    ...arrangeFleet(rows, '', false).map(({ cluster }) => cluster),
    ...all.filter(({ deployed }) => !deployed),
  ];
}

function backupOf({ attention }: Cluster): Text | undefined {
  const { at, missing, verdict } = attention?.backup ?? {};
  const age = at ? ago(Date.now() - Date.parse(at)) : missing;
  if (!age || !verdict) return age;
  const [tone, { en, zh }] = backupWords[verdict];
  return tone === 'running' ? age : { en: `${age.en} (${en})`, zh: `${age.zh}（${zh}）` };
}

function configOf({ attention }: Cluster): Text | undefined {
  const texts = attention && configWords(attention).map(({ text }) => text);
  return texts && { en: texts.map(({ en }) => en).join(', '), zh: texts.map(({ zh }) => zh).join('，') };
}

export const clusters: ClientCommand = listCommand<Cluster>({
  key: 'clusters',
  // The API sorts by name, so the worst may be on its last page.
  read: async ({ api, cluster }) => (cluster ? [cluster] : worstFirst(await api.list('/clusters'))),
  columns: [
    [CLUSTER, ({ name }) => name],
    [STATE, stateOf],
    [{ en: 'ENVIRONMENT', zh: '环境' }, ({ environment }) => environment && environmentWords[environment]],
    [{ en: 'HEALTH', zh: '健康状况' }, badgeOf],
    [
      { en: 'DISK', zh: '磁盘' },
      ({ attention }) => attention?.disk && `${Math.round(attention.disk.share * 100)}%`,
    ],
    [{ en: 'LAST BACKUP', zh: '最近备份' }, backupOf],
    [{ en: 'CONFIG', zh: '配置' }, configOf],
    [
      { en: 'INCIDENTS (7D)', zh: '近 7 天事件' },
      ({ attention }) => attention && String(attention.incidents),
    ],
    [{ en: 'VERSION', zh: '版本' }, ({ health, version }) => health?.versions?.join(',') ?? version],
    [{ en: 'ACTIVE RUN', zh: '当前任务' }, ({ activeRun }) => activeRun],
  ],
  remark: [{ en: 'CAUSE', zh: '原因' }, ({ attention }) => attention?.cause],
  empty: {
    en: 'There are no clusters that this token can see. To write the file for a new one: deck init',
    zh: '没有该令牌可见的集群。生成新集群的集群文件：deck init',
  },
});
