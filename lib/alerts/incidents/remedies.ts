// The remedy for a problem of the cluster's state is the cluster's next step. Pure.
import type { RemedyTarget } from '@/lib/core/remedies/target';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import type { Incident, NextStep, Step } from '@/lib/state/answers';
import type { NodeState } from '@/lib/state/types';
import type { Occurrence } from '../checks/links';
import { checkOf } from '../checks/list';

function stepText(opening: Text, { label, why, obstacles = [] }: Step): Text {
  const named = { en: `${opening.en}: ${label.en}.`, zh: `${opening.zh}：${label.zh}。` };
  return [named, why, ...obstacles.map(({ message }) => message)].reduce(joinTexts);
}

const STATE_ROUTE: RemedyTarget = 'GET /clusters/{clusterId}/state';

export function adviceText(step: NextStep): Remedy {
  const first = stepText({ en: 'Next step for this cluster', zh: '该集群的下一步' }, step);
  const other = step.otherwise && stepText({ en: 'Otherwise', zh: '否则' }, step.otherwise);
  return { ...(other ? joinTexts(first, other) : first), targets: [STATE_ROUTE] };
}

/** Returns what replaces the usual remedy of a problem, given the incident that explains it. */
export function advisedRemedy(
  { topic, subject, advice }: Occurrence,
  incident: Incident | undefined,
  step: NextStep | null,
  nodes: NodeState[],
): Text | undefined {
  const isExplained = advice === 'if-explained' && incident && incident.cause !== 'queries-failing';
  if (step && (advice === 'always' || isExplained)) return adviceText(step);
  return checkOf(topic)?.remedyFor?.(subject, nodes, incident);
}
