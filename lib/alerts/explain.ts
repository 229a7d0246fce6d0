import 'server-only';
import { noteFault } from '@/lib/core/scheduler/faults';
import { observedState } from '@/lib/monitoring/state/observed';
import type { Answers } from '@/lib/state/answers';
import type { NodeState } from '@/lib/state/types';
import { answersFor } from './answers';
import { incidentBehind, occurrenceOf } from './causes';
import { advisedRemedy } from './remedies';
import type { AlertRow } from './view';

type Open = Pick<AlertRow, 'rule' | 'subject' | 'severity' | 'seen' | 'cluster'>;
type Explanation = Pick<AlertRow, 'incident' | 'remedy'>;

/** Returns a function that gives any of these open alerts its incident, and the remedy that holds now. */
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
    const { incidents = [], nextStep = null, nodes = [] } = known.get(alert.cluster?.id) ?? {};
    const occurrence = occurrenceOf(alert, nodes);
    const incident = incidentBehind(occurrence, incidents, nodes);
    const remedy = advisedRemedy(occurrence.topic, incident, nextStep);
    return { ...(incident && { incident: incident.key }), ...(remedy && { remedy }) };
  };
}
