import type { Answers, Resources } from './answers';
import { incidentsOf } from './incidents';
import { nextStepOf } from './next-step';
import { headlineOf, serviceOf } from './service';
import type { ClusterState } from './types';

/** Says what works, why not, and what to do next. */
export function answersOf(state: ClusterState, resources: Resources): Answers {
  const service = serviceOf(state);
  return {
    service,
    headline: headlineOf(service),
    incidents: incidentsOf(state),
    nextStep: nextStepOf(state, resources),
  };
}
