import type { Text } from '@/lib/core/text';
import { declarationOf } from '@/lib/runs/declaration';
import type { NodeOutcome, PlanSummary, Presence } from '@/lib/runs/outline-view';
import { effectsOf } from '@/lib/runs/registry';
import type { NodeCondition, NodeState } from '@/lib/state/types';
import { detailsOf } from './details';
import { whoIsInterrupted } from './interrupts';
import type { Outlook } from './outlook';
import { harmless, MAX_NAMES, sentences, some } from './words';

function nodeChanges({ state: { nodes }, pending, stops, starts }: Outlook): Text[] {
  const groups: [Text, string[]][] = [
    [{ en: 'To add', zh: '添加' }, pending.flatMap((step) => effectsOf(step).joins)],
    [{ en: 'To stop', zh: '停止' }, [...stops].filter((alias) => !starts.has(alias))],
    [{ en: 'To start', zh: '启动' }, [...starts].filter((alias) => !stops.has(alias))],
    [{ en: 'To restart', zh: '重启' }, [...stops].filter((alias) => starts.has(alias))],
  ];
  const named = (names: string[]): Text =>
    names.length > MAX_NAMES && nodes.every(({ alias }) => names.includes(alias))
      ? { en: `all ${names.length} nodes`, zh: `全部 ${names.length} 个节点` }
      : some(names);
  return groups
    .filter(([, names]) => names.length > 0)
    .map(([{ en, zh }, names]) => ({ en: `${en}: ${named(names).en}.`, zh: `${zh}：${named(names).zh}。` }));
}

const PRESENCE: Record<NodeCondition, Presence> = {
  running: 'running',
  slow: 'running',
  starting: 'running',
  unresponsive: 'unknown',
  unknown: 'unknown',
  stopped: 'down',
  down: 'down',
  held: 'down',
};

const presenceOf = (node: NodeState | undefined): Presence => (node ? PRESENCE[node.condition] : 'absent');

const bySite = (nodes: NodeState[]): Map<string, NodeState> =>
  new Map(nodes.map((node) => [`${node.alias}@${node.host}`, node]));

/** Returns every node before and after a plan that affects nodes. A deployment has no "before". Pure. */
function nodeOutcomes({ plan, state, end, stops, starts, changesNodes }: Outlook): NodeOutcome[] | undefined {
  if (plan.kind === 'deploy' || (stops.size + starts.size === 0 && !changesNodes)) return undefined;
  const present = bySite(state.nodes);
  const future = bySite(plan.kind === 'destroy' ? [] : end.nodes);
  return [...new Map([...present, ...future])].map(([site, { alias, role, host, port }]) => {
    const before = presenceOf(present.get(site));
    const after = presenceOf(future.get(site));
    const restarts = stops.has(alias) && after === 'running' && before !== 'down' && before !== 'absent';
    return { alias, role, host, port, before, after, restarts };
  });
}

/** Returns the lines that open a review. `packaged` is the version of the cluster's package. Pure. */
export function summaryOf(outlook: Outlook, packaged?: string): PlanSummary {
  const { plan, now, worst, afterwards } = outlook;
  const interruption = whoIsInterrupted(outlook);
  if (plan.stages.length === 0)
    return { changes: { en: 'Nothing.', zh: '无。' }, ...interruption, back: harmless };
  // A stored run may have a kind that this version does not know.
  const { changes, back } = declarationOf(plan.kind)?.outcome ?? {
    changes: plan.title,
    back: { en: 'Not known.', zh: '未知。' },
  };
  return {
    changes: sentences(changes, ...(plan.kind === 'start' ? [] : nodeChanges(outlook))),
    ...interruption,
    nodes: nodeOutcomes(outlook),
    back,
    details: detailsOf(outlook, packaged),
    service: { now, worst: worst.service, afterwards },
  };
}
