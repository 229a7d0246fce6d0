import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { checkOperation } from '@/lib/cluster/rollout/check-operation';
import { downtimeNotice, leaderNotice, lossNotices } from '@/lib/cluster/rollout/notices';
import { fullStopRefusal } from '@/lib/cluster/rollout/refusals';
import { type Finding, isHazard, isRoutine } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { capabilitiesOf, holdsData, holdsMetadata } from '@/lib/core/topology/roles';
import type { PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { isEssential, isWorse, worstMoment } from '@/lib/state/forecast';
import { soundState } from '@/lib/state/layout';
import { serviceOf } from '@/lib/state/service';
import { onlyRepairs, silentNodes, silentRisk, unstableRisk, withServing } from '@/lib/state/worse-case';
import { lossWords } from './interrupts';
import { courseOf, type Outlook } from './outlook';
import { some } from './words';

/** These findings describe all the downtime of their plan, so nothing is asked twice. */
const ANNOUNCING = ['DESTROY-CONFIRM', 'UPGRADE-CONFIRM', 'UPGRADE-REST', 'ROLLBACK-AWAY', 'RESTORE-AWAY'];

const isRepair = ({ state, stops, starts }: Outlook): boolean =>
  [...stops].every((alias) => starts.has(alias)) && onlyRepairs(state, [...stops]);

/** Returns the hazard of a plan that stops reads or writes only because other nodes are missing. */
export function outageFindings({ spec }: ResolvedCluster, outlook: Outlook): Finding[] {
  if (isRepair(outlook)) return [];
  const { plan, course, state: observed, stops } = outlook;
  // Nodes that do not reply count as serving here, because `silentFindings` reports them.
  const silent = silentNodes(observed);
  const state = silent.length > 0 ? withServing(observed, silent) : observed;
  const missing = state.nodes.filter((node) => isEssential(node) && node.inContact !== 'yes');
  if (stops.size === 0 || missing.length === 0) return [];
  // Deck asks the leader for last replicas before a stop, so it need not ask the user about possible ones.
  const present = { ...state, replicas: [] };
  const now = serviceOf(present);
  const worst = worstMoment(present, course).service;
  const usual = worstMoment(
    { ...soundState(spec), replicas: [] },
    courseOf(planSteps(plan), course.spec),
  ).service;
  const covers = (['reads', 'writes'] as const).filter(
    (kind) => isWorse(worst[kind], now[kind]) && isWorse(worst[kind], usual[kind]),
  );
  const loss = lossWords(now, worst);
  if (covers.length === 0 || !loss) return [];
  const names = some(missing.map(({ alias }) => alias));
  return [
    finding.warning('OPERATE-OUTAGE', {
      en: `This run stops nodes that the cluster needs while it lacks ${names.en}. ${loss.en}`,
      zh: `集群目前缺少 ${names.zh}，而此任务还要停止集群所需的节点。${loss.zh}`,
      accept: 'read',
      covers,
      remedy: {
        en: 'First bring the missing nodes back, or pause your clients and accept the outage.',
        zh: '请先恢复缺少的节点，或暂停客户端并接受此次中断。',
      },
    }),
  ];
}

/** Returns the hazard of a plan that is harmless only if Deck guesses right about silent nodes. */
export function silentFindings(outlook: Outlook): Finding[] {
  if (isRepair(outlook)) return [];
  const { state, course, plan } = outlook;
  // A full stop has its own confirmation, and relies on no node.
  const stopped = new Set(planSteps(plan).flatMap((step) => effectsOf(step).stops));
  const stopsController = state.nodes.some((node) => holdsMetadata(node) && stopped.has(node.alias));
  const risk = stopsController && !keepsServing(planSteps(plan)) ? undefined : silentRisk(state, course);
  const loss = risk && lossWords(risk.before, risk.worst);
  if (!risk || !loss) return [];
  const names = some(risk.aliases);
  return [
    finding.warning('OPERATE-SILENT', {
      en: `These nodes have a process but do not reply to Deck: ${names.en}. One that this run stops may still be serving clients, and one that it relies on may be dead. In the worse case: ${loss.en}`,
      zh: `以下节点的进程仍在，但未响应 Deck：${names.zh}。其中将被停止的节点可能仍在提供服务，此任务所依赖的节点则可能已失效。最坏情况下：${loss.zh}`,
      accept: 'read',
      covers: risk.aliases,
      remedy: {
        en: 'Check whether your clients can read and write. If they can, wait until the nodes reply. Otherwise accept the risk, and restart the silent nodes one at a time.',
        zh: '请先确认客户端能否读写。若能，请等待这些节点恢复响应；否则请接受此风险，并逐个重启无响应的节点。',
      },
    }),
  ];
}

/** Names the nodes that keep failing while a plan relies on them. It is a hazard if their next failure would reach clients. */
export function unstableFindings({ state, course }: Outlook): Finding[] {
  const risk = unstableRisk(state, course);
  if (!risk) return [];
  const aliases = risk.nodes.map(({ alias }) => alias);
  const names = some(aliases);
  const loss = risk.isHarmful && lossWords(risk.before, risk.worst);
  const ifSo = loss ? { en: ` If so: ${loss.en}`, zh: `届时：${loss.zh}` } : { en: '', zh: '' };
  return [
    finding.warning('OPERATE-UNSTABLE', {
      en: `These nodes keep crashing, stalling or returning no queries, and may do so while this run stops others: ${names.en}.${ifSo.en}`,
      zh: `以下节点反复崩溃、失去响应或不返回查询，在此任务停止其他节点期间也可能如此：${names.zh}。${ifSo.zh}`,
      ...(loss && { accept: 'read', covers: aliases }),
      remedy: {
        en: 'First remove the cause of their failures. Deck trusts a node again after five quiet minutes, or once it has restarted that node.',
        zh: '请先排除其故障原因。节点连续 5 分钟不再发生故障，或由 Deck 重启之后，Deck 会重新信任该节点。',
      },
    }),
  ];
}

const keepsServing = (steps: PlanStep[]): boolean =>
  steps.some((step) => effectsOf(step).gates || step.action === checkOperation.name);

/** Returns what clients lose while a plan's nodes are down, beyond what the `known` findings already say. `isAsked`: the user chose to stop the service. */
export function downtimeFindings(
  cluster: ResolvedCluster,
  outlook: Outlook,
  known: Finding[],
  isAsked = false,
): Finding[] {
  const found = stopFindings(cluster, outlook, known, isAsked);
  const isCovered = found.some((each) => isHazard(each) || (isRoutine(each) && each.accept === 'word'));
  return [
    ...silentFindings(outlook),
    ...unstableFindings(outlook),
    ...(isCovered ? [] : outageFindings(cluster, outlook)),
    ...found,
  ];
}

function stopFindings(
  cluster: ResolvedCluster,
  { pending, stops, starts, state, now, worst }: Outlook,
  known: Finding[],
  isAsked: boolean,
): Finding[] {
  if (stops.size === 0) return [];
  const isAnnounced = known.some(({ rule }) => ANNOUNCING.includes(rule));
  const fullStop = { ...fullStopRefusal(cluster), routine: true };
  if (!capabilitiesOf(cluster.spec).rolling)
    return [isAnnounced ? { ...downtimeNotice(), routine: true } : fullStop];
  if (isAnnounced) return [];

  // This confirmation covers a full stop and the nodes that leave, but not a restart of those that stay.
  const isNodeChange = known.some(({ rule }) => rule === 'SETUP-CONFIRM');
  const controllers = controllersOf(cluster);
  const stopsController = controllers.some(({ alias }) => stops.has(alias));
  if (stopsController && !keepsServing(pending)) return isNodeChange ? [] : [fullStop];

  const away = cluster.installations
    .flatMap(nodesIn)
    .filter(({ alias }) => stops.has(alias) && (!isNodeChange || starts.has(alias)));
  const data = state.nodes.filter(holdsData);
  // A user who stops only some data nodes expects the others to keep serving, so a loss of writes is a hazard.
  const isOutage =
    !(isAsked && data.every(({ alias }) => stops.has(alias))) &&
    data.some(({ alias, inContact }) => stops.has(alias) && inContact !== 'no') &&
    now.reads !== 'no' &&
    worst.lacksDataNodes;
  // A change of nodes is confirmed already, so the short election is only a warning.
  const isMinor = isNodeChange && controllers.length > 1;
  return [
    ...lossNotices(away, isOutage),
    ...leaderNotice(away, state.leader ?? undefined, controllers.length).map((each) =>
      isMinor ? { ...each, accept: undefined } : { ...each, routine: isAsked || controllers.length > 2 },
    ),
  ];
}
