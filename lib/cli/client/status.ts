import type { Cluster } from '@/lib/api/requests/clusters';
import type { Outage } from '@/lib/api/requests/logs';
import type { Status } from '@/lib/api/requests/status-schemas';
import { destroyStates } from '@/lib/cluster/records/destroyed';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { environmentMark } from '@/lib/core/names/cluster-environment';
import { type Locale, pick, type Text } from '@/lib/core/text';
import { besideBadge, grouped } from '@/lib/health/groups';
import { type Level, levels } from '@/lib/health/types';
import { levelWords, verdictWords } from '@/lib/health/words';
import { answerLines } from './answer-lines';
import type { Context } from './context';
import { EXIT } from './failure';
import { learnHostNames } from './host-names';
import { CLUSTER, type Column, rowsOf, STATE } from './lists/list';
import { loginLines } from './login-lines';
import { outageLines, readOutages } from './outages';
import { watch } from './watch';

const healthWords: Record<Status['nodes'][number]['health'], Text> = {
  running: { en: 'running', zh: '运行中' },
  starting: { en: 'starting', zh: '启动中' },
  isolated: { en: 'cut off from the cluster', zh: '与集群失联' },
  unresponsive: { en: 'not responding', zh: '无响应' },
  stopped: { en: 'stopped', zh: '已停止' },
  unreachable: { en: 'unreachable', zh: '无法连接' },
  paused: { en: 'paused', zh: '已暂停' },
  unknown: { en: 'unknown', zh: '未知' },
};

const absenceWords: Record<NonNullable<Status['nodes'][number]['absence']>, Text> = {
  maintenance: { en: 'Its host is in maintenance.', zh: '所在主机正在维护。' },
  stopped: { en: 'It was stopped in Deck.', zh: '已通过 Deck 停止。' },
  held: { en: 'It is kept from starting.', zh: '已被禁止启动。' },
};

/** In a longer list, clusters with nothing to report appear only in the table. */
const FEW_CLUSTERS = 5;

/** In English, a role keeps DolphinDB's spelling. */
const chineseRoles: Record<string, string> = {
  controller: '控制节点',
  agent: '代理节点',
  datanode: '数据节点',
  computenode: '计算节点',
  single: '单节点',
};

export function stateOf({ deployed, destroyed, health }: Cluster): Text {
  if (destroyed) return destroyStates[destroyed];
  if (!deployed) return { en: 'draft', zh: '草稿' };
  if (!health) return healthWords.unknown;
  if (health.healthy) return healthWords.running;
  if (health.running === 0 && health.unreachable > 0) return healthWords.unreachable;
  if (health.answers?.service.reads === 'unknown' && health.running === 0) return healthWords.unknown;
  return health.running === 0 ? { en: 'down', zh: '不可用' } : { en: 'degraded', zh: '部分异常' };
}

function printAnswers(clusters: Cluster[], { out }: Context): void {
  for (const { name, environment, health } of clusters) {
    if (!health?.answers) continue;
    const { answers, reasons } = health;
    if (clusters.length <= FEW_CLUSTERS || answers.incidents.length > 0 || answers.nextStep)
      for (const line of [...answerLines(name, answers, reasons, out.locale, environment), ''])
        out.line(line);
  }
}

export function badgeOf({ health }: Cluster): Text | undefined {
  if (!health) return undefined;
  const word = verdictWords[health.current];
  const beside = besideBadge(health);
  return beside ? { en: `${word.en} (${beside.en})`, zh: `${word.zh}（${beside.zh}）` } : word;
}

const clusterColumns: Column<Cluster>[] = [
  [CLUSTER, ({ name }) => name],
  [STATE, stateOf],
  [{ en: 'RUNNING', zh: '运行中节点' }, ({ health }) => health && `${health.running}/${health.total}`],
  ['LEADER', ({ health }) => health?.leader],
  [{ en: 'VERSION', zh: '版本' }, ({ health, version }) => health?.versions?.join(',') ?? version],
  [{ en: 'ACTIVE RUN', zh: '当前任务' }, ({ activeRun }) => activeRun],
  [{ en: 'HEALTH', zh: '健康状况' }, badgeOf],
];

const environmentColumn: Column<Cluster> = [
  { en: 'ENVIRONMENT', zh: '环境' },
  ({ environment }) => environment && environmentMark(environment),
];

const printClusters = (clusters: Cluster[], { out }: Context): void =>
  out.table(
    rowsOf(
      [...clusterColumns, ...(clusters.some(environmentColumn[1]) ? [environmentColumn] : [])],
      clusters,
    ),
  );

type Reason = Status['reasons'][number] & { name: string };

function reasonText({ name, key, level, title, messages, seen, omitted }: Reason): Text {
  const more = { en: `… and ${omitted} more`, zh: `……另有 ${omitted} 条` };
  const evidence = (at: number): string[] => (seen[at] ? seen[at].split('\n') : []);
  const text = (locale: Locale): string =>
    [
      `${name} [${levelWords[level][locale]}] ${pick(title, locale)} (${key})`,
      ...new Set(messages.map((message, at) => [pick(message, locale), ...evidence(at)].join('\n    '))),
      ...(omitted ? [more[locale]] : []),
    ].join('\n  ');
  return { en: text('en'), zh: text('zh') };
}

/** Checks that an incident prevents are listed with the incident. */
export function reasonLines(
  clusters: Pick<Cluster, 'name' | 'health'>[],
  shown: readonly Level[] = levels,
): Text[] {
  const reasons = clusters
    .flatMap(({ name, health }) => (health?.reasons ?? []).map((each) => ({ ...each, name })))
    .filter(({ level, incident }) => shown.includes(level) && !(incident && level === 'unknown'));
  return grouped(reasons).flatMap(({ title, entries }) => [
    { en: '', zh: '' },
    title,
    ...entries.map(reasonText),
  ]);
}

/** Prints the problems, and returns the exit code. */
function conclude(clusters: Cluster[], { api, out }: Context): number {
  for (const line of [...reasonLines(clusters), ...loginLines(clusters, api)]) out.line(line);
  const passes = ({ deployed, health }: Cluster): boolean =>
    !deployed || (health?.healthy === true && health.verdict !== 'critical');
  return clusters.every(passes) ? EXIT.ok : EXIT.problem;
}

function stateWord({ health, slow, peersReach }: Status['nodes'][number]): Text | string {
  if (peersReach === 'no') return { en: 'blocked', zh: '无法连入' };
  return slow ? { en: 'slow', zh: '响应慢' } : healthWords[health];
}

export function printNodes({ nodes, problems }: Status, { out }: Context): void {
  const note = ({ absence, evidence, restartFor }: Status['nodes'][number]) =>
    (absence && absenceWords[absence]) ??
    evidence ??
    (restartFor
      ? { en: `restart needed for revision ${restartFor}`, zh: `修订 ${restartFor} 需重启后生效` }
      : '');
  const hasNames = nodes.some(({ host }) => out.host(host) !== host);
  out.table([
    [
      { en: 'NODE', zh: '节点' },
      { en: 'ROLE', zh: '角色' },
      ...(hasNames ? [{ en: 'HOST', zh: '主机' }] : []),
      { en: 'ADDRESS', zh: '地址' },
      { en: 'STATE', zh: '状态' },
      '',
    ],
    ...nodes.map((node) => [
      node.alias,
      { en: node.role, zh: chineseRoles[node.role] ?? node.role },
      ...(hasNames ? [out.host(node.host)] : []),
      `${node.host}:${node.port}`,
      stateWord(node),
      note(node),
    ]),
  ]);
  for (const problem of problems) out.line(problem);
}

/** Says why nodes are down, except for those that are meant to be. */
async function printOutages({ id, name }: Cluster, nodes: Status['nodes'], context: Context): Promise<void> {
  const down = nodes.filter(
    ({ health, absence, unconfirmed }) =>
      !absence && !unconfirmed && ['stopped', 'unresponsive'].includes(health),
  );
  if (down.length === 0 || context.out.json) return;
  const isDown = (outage: Outage): boolean => down.some(({ alias }) => alias === outage.alias);
  for (const outage of (await readOutages(id, context)).filter(isDown)) {
    const command = deckCommand.logs(name, outage.alias);
    const hint = { en: `  To read its log: ${command}`, zh: `  查看日志：${command}` };
    for (const line of ['', ...outageLines(outage), hint]) context.out.line(line);
  }
}

/** Shows all clusters, or one with its nodes. Exits with 1 if a node or the leader is missing, or a verdict is critical. */
export function status(argument: string, context: Context): Promise<number> {
  return context.flags.watch
    ? watch((each) => printStatus(argument, each), context)
    : printStatus(argument, context);
}

async function printStatus(argument: string, context: Context): Promise<number> {
  const { api, out, flags } = context;
  const name = argument || flags.cluster;
  if (name) {
    const cluster = await api.cluster(name);
    const { nodes, ...health } = await api.get<Status>(
      `/clusters/${cluster.id}/status?fresh=${!flags.watch}`,
    );
    await learnHostNames(context);
    printAnswers([{ ...cluster, health }], context);
    printClusters([{ ...cluster, health }], context);
    out.line('');
    printNodes({ ...health, nodes }, context);
    await printOutages(cluster, nodes, context);
    out.result({ cluster: { ...cluster, health }, nodes });
    return conclude([{ ...cluster, health }], context);
  }
  const clusters = await api.list<Cluster>('/clusters');
  printAnswers(clusters, context);
  if (clusters.length > 0) printClusters(clusters, context);
  else out.line({ en: 'The token does not have access to any cluster.', zh: '该令牌没有可访问的集群。' });
  out.result({ clusters });
  return conclude(clusters, context);
}
