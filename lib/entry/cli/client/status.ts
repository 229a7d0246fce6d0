import type { Text } from '@/lib/core/text';
import type { Cluster, Status } from '@/lib/entry/api/routes/clusters';
import type { Context } from './context';
import { EXIT } from './failure';

const healthWords: Record<Status['nodes'][number]['health'], Text> = {
  running: { en: 'running', zh: '运行中' },
  starting: { en: 'starting', zh: '启动中' },
  unresponsive: { en: 'not responding', zh: '无响应' },
  stopped: { en: 'stopped', zh: '已停止' },
  unreachable: { en: 'unreachable', zh: '无法连接' },
  paused: { en: 'paused', zh: '已暂停' },
  unknown: { en: 'unknown', zh: '未知' },
};

/** In English, a role keeps DolphinDB's spelling. */
const chineseRoles: Record<string, string> = {
  controller: '控制节点',
  agent: '代理节点',
  datanode: '数据节点',
  computenode: '计算节点',
  single: '单节点',
};

function stateOf({ deployed, health }: Cluster): Text {
  if (!deployed) return { en: 'draft', zh: '草稿' };
  if (!health) return healthWords.unknown;
  if (health.healthy) return { en: 'healthy', zh: '正常' };
  if (health.running === 0 && health.unreachable > 0) return healthWords.unreachable;
  if (health.critical && health.running > 0) return { en: 'critical', zh: '严重' };
  return health.running === 0 ? { en: 'down', zh: '不可用' } : { en: 'degraded', zh: '部分异常' };
}

function printClusters(clusters: Cluster[], { out }: Context): void {
  out.table([
    [
      { en: 'CLUSTER', zh: '集群' },
      { en: 'STATE', zh: '状态' },
      { en: 'RUNNING', zh: '运行中节点' },
      'LEADER',
      { en: 'VERSION', zh: '版本' },
      { en: 'ACTIVE RUN', zh: '当前任务' },
    ],
    ...clusters.map((cluster) => {
      const { name, health, version, activeRun } = cluster;
      const running = health ? `${health.running}/${health.total}` : '-';
      return [name, stateOf(cluster), running, health?.leader ?? '-', version ?? '-', activeRun ?? '-'];
    }),
  ]);
  for (const { name, health } of clusters)
    for (const { en, zh } of health?.critical ?? [])
      out.line({ en: `${name}: ${en} See the Health page.`, zh: `${name}：${zh}详见“健康状况”页。` });
}

function printNodes({ nodes, problems }: Status, { out }: Context): void {
  const note = ({ evidence, restartFor }: Status['nodes'][number]) =>
    evidence ??
    (restartFor
      ? { en: `restart needed for revision ${restartFor}`, zh: `修订 ${restartFor} 需重启后生效` }
      : '');
  out.line('');
  out.table([
    [
      { en: 'NODE', zh: '节点' },
      { en: 'ROLE', zh: '角色' },
      { en: 'ADDRESS', zh: '地址' },
      { en: 'STATE', zh: '状态' },
      '',
    ],
    ...nodes.map((node) => [
      node.alias,
      { en: node.role, zh: chineseRoles[node.role] ?? node.role },
      `${node.host}:${node.port}`,
      healthWords[node.health] ?? node.health,
      note(node),
    ]),
  ]);
  for (const problem of problems) out.line(problem);
}

/** Shows all clusters, or one with its nodes. Exits with 1 unless every deployed cluster shown is healthy. */
export async function status(argument: string, context: Context): Promise<number> {
  const { api, out, flags } = context;
  const name = argument || flags.cluster;
  if (name) {
    const cluster = await api.cluster(name);
    const { nodes, ...health } = await api.get<Status>(`/clusters/${cluster.id}/status`);
    printClusters([{ ...cluster, health }], context);
    printNodes({ ...health, nodes }, context);
    out.result({ cluster: { ...cluster, health }, nodes });
    return health.healthy ? EXIT.ok : EXIT.problem;
  }
  const clusters = await api.list<Cluster>('/clusters');
  if (clusters.length > 0) printClusters(clusters, context);
  else out.line({ en: 'The token does not have access to any cluster.', zh: '该令牌没有可访问的集群。' });
  out.result({ clusters });
  return clusters.every(({ deployed, health }) => !deployed || health?.healthy) ? EXIT.ok : EXIT.problem;
}
