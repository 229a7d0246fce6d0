// @needs hosts=0
// From every state, someone who only follows the next step gets the whole cluster back, and is
// never asked to accept the outage itself as a hazard.

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { registerAction } from '@/lib/runs/registry';
import type { Step } from '@/lib/state/answers';
import { incidentsOf } from '@/lib/state/incidents';
import { nextStepOf } from '@/lib/state/next-step';
import { refusalsOfStep } from '@/lib/state/next-step/steps';
import { serviceOf } from '@/lib/state/service';
import type { ClusterState, OperationRequest } from '@/lib/state/types';
import { observe, resourcesIn } from '@/lib/testing/on-call/observe';
import { need } from '@/lib/testing/on-call/operations';
import { take } from '@/lib/testing/on-call/person';
import { review } from '@/lib/testing/on-call/review';
import { layouts, scenariosOf } from '@/lib/testing/on-call/scenarios';
import { copyOf, isOnline, isWhole, reads, type World } from '@/lib/testing/on-call/world';
import { allActions } from './actions';

const MOST_STEPS = 14;

for (const action of allActions) registerAction(action);

const keyOf = ({ spec: _, nodes, chunks, ...rest }: World): string =>
  JSON.stringify(rest) +
  chunks.join(';') +
  nodes.map(({ process, broken, replies = '' }) => `${process}${replies}${broken ? '!' : ''}`);

function checkRestart(world: World, { aliases }: OperationRequest['input']): void {
  const chosen = world.nodes.filter(({ alias }) => !Array.isArray(aliases) || aliases.includes(alias));
  need(chosen.filter(({ process }) => process === 'hung').length <= 1, 'to restart silent nodes in turn');
  need(!chosen.some((node) => node.replies && isOnline(world, node)), 'to leave a node that serves alone');
}

function after(world: World, state: ClusterState, step: Step): World {
  if (step.kind === 'operation' && step.operation === 'restart') checkRestart(world, step.input);
  const findings = step.kind === 'operation' ? review(world, state, step) : [];
  const [refusal] = [...refusalsOfStep(state, step), ...findings.filter(forbids)];
  need(!refusal, `to get past ${refusal?.rule}`);
  const next = copyOf(world);
  take(next, step);
  return next;
}

function checkReport(world: World, state: ClusterState): void {
  const said = serviceOf(state).reads;
  need(said === 'unknown' || (said === 'yes') === reads(world), 'the truth about reads');
  const levels = incidentsOf(state).map(({ level }) => level);
  need(isWhole(world) ? levels.every((level) => level === 'info') : levels.length > 0, 'the right incidents');
}

/** Adds the worlds on the way to `solved`, and the steps to `trail`. Throws at a dead end. */
function follow(world: World, solved: Set<string>, trail: string[]): void {
  const key = keyOf(world);
  if (solved.has(key) || world.successor === (world.backup ? 'restored' : 'empty')) return;
  const state = observe(world);
  const nextStep = nextStepOf(state, resourcesIn(world));
  if (!world.open) checkReport(world, state);
  if (isWhole(world)) {
    const isSlow = world.nodes.some(({ replies }) => replies === 'late');
    const isHint = nextStep?.kind === 'task' && nextStep.task === 'find-cause';
    need(isSlow ? isHint : !nextStep, 'no step for a sound cluster, unless it is slow');
  } else {
    need(nextStep, 'a next step');

    need(trail.push(nextStep.label.en) <= MOST_STEPS, 'to end');
    if (nextStep.otherwise?.kind === 'operation' && nextStep.otherwise.operation === 'stop')
      follow(after(world, state, nextStep.otherwise), solved, [...trail]);
    if (nextStep.otherwise?.kind === 'operation' && !nextStep.otherwise.clusterId)
      review(world, state, nextStep.otherwise);
    let next = after(world, state, nextStep);
    if (nextStep.otherwise && keyOf(next) === key) {
      trail.push(`otherwise: ${nextStep.otherwise.label.en}`);
      next = after(world, state, nextStep.otherwise);
    }
    need(keyOf(next) !== key, 'to change something');
    follow(next, solved, trail);
  }
  solved.add(key);
}

test.each(Object.entries(layouts))('%s', { timeout: 120_000 }, async (_name, sound) => {
  // Lets the worker answer the test runner between layouts.
  await setImmediate();
  const solved = new Set<string>();
  // One example of each kind of dead end.
  const deadEnds = new Map<string, string>();
  for (const [name, world] of scenariosOf(sound)) {
    const trail: string[] = [];
    try {
      follow(world, solved, trail);
    } catch (error) {
      const kind = `${trail.at(-1)?.split(' ')[0]} ${error}`.replace(/\d/g, '');
      if (!deadEnds.has(kind)) deadEnds.set(kind, `${name}: ${trail.join(' → ')}: ${error}`);
    }
  }
  expect([...deadEnds.values()]).toEqual([]);
  expect(solved.size).toBeGreaterThan(500);
});
