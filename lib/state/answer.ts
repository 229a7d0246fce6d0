import type { Answers, Resources } from './answers';
import { effectOf } from './effect';
import { incidentsOf } from './incidents';
import { nextStepOf } from './next-step';
import { serviceOf } from './service';
import type { ClusterState } from './types';

/** Says what works, why not, and what to do next. */
export function answersOf(state: ClusterState, resources: Resources): Answers {
  const effect = effectOf(state);
  return {
    service: serviceOf(state),
    effect,
    headline: effect.headline,
    incidents: incidentsOf(state),
    nextStep: nextStepOf(state, resources),
  };
}
