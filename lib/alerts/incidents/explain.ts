import 'server-only';
import { noteFault } from '@/lib/core/scheduler/faults';
import type { Remedy, Text } from '@/lib/core/text';
import { observedState } from '@/lib/monitoring/last-known/observed';
import type { Answers, Effect } from '@/lib/state/answers';
import type { NodeState } from '@/lib/state/types';
import { incidentBehind, occurrenceOf } from '../checks/causes';
import { answersFor } from './answers';
import { adviceText, advisedRemedy } from './remedies';
import type { AlertRow } from './view';

type Open = Pick<AlertRow, 'rule' | 'subject' | 'severity' | 'seen' | 'cluster'> & {
  raisedAt: string | Date;
};
interface Explanation {
  /** Replaces the rule's remedy. */
  remedy?: Remedy | undefined;
  effect?: Effect | undefined;
  advice?: Text | undefined;
  /** The cluster's nodes that do not run. */
  stopped: NodeState[];
}

const isStopped = ({ condition, inContact }: NodeState): boolean =>
  ['down', 'stopped', 'held'].includes(condition) || (condition === 'unknown' && inContact === 'no');

/** Returns a function that gives any of these alerts its remedy, and its cluster's effect and next step, as of now. */
export async function explainer(alerts: Open[]): Promise<(alert: Open) => Explanation> {
  const known = new Map<string | undefined, Answers & { nodes: NodeState[] }>();
  for (const clusterId of new Set(alerts.flatMap(({ cluster }) => cluster?.id ?? []))) {
    try {
      const state = await observedState(clusterId);
      known.set(clusterId, { ...(await answersFor(state)), nodes: state.nodes });
    } catch (error) {
      // The alert itself must still get through.
      noteFault(error);
    }
  }
  return (alert) => {
    const { incidents = [], nextStep = null, nodes = [], effect } = known.get(alert.cluster?.id) ?? {};
    const occurrence = occurrenceOf(alert, nodes);
    const incident = incidentBehind(occurrence, incidents, nodes);
    const remedy = advisedRemedy(occurrence, incident, nextStep, nodes);
    const advice = nextStep ? adviceText(nextStep) : undefined;
    return { effect, remedy, advice, stopped: nodes.filter(isStopped) };
  };
}
