import type { Text } from '@/lib/core/text';
import { declarationOf } from '@/lib/runs/declaration';
import type { PlanSummary } from '@/lib/runs/outline-view';
import { effectsOf } from '@/lib/runs/registry';
import { detailsOf } from './details';
import { whoIsInterrupted } from './interrupts';
import { nodeOutcomes } from './node-outcomes';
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
