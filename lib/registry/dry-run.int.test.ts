// @needs hosts=0
// A dry run lists the checks that the engine then makes. The rules are real; only the work of checks and steps is replaced.
import { beforeEach, expect, test, vi } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { Check } from '@/lib/runs/hooks';
import * as logins from '@/lib/runs/log-out';
import type { Plan } from '@/lib/runs/plan';
import * as preflights from '@/lib/runs/preflight';
import { previewPlan } from '@/lib/runs/preview';
import { registerAction } from '@/lib/runs/registry';
import { registerRule, type SafetyRule } from '@/lib/runs/rules';
import { registerNodeObserver } from '@/lib/runs/watch';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { knownCluster } from '@/lib/testing/operations/known';
import { STOPPING_PLANS } from '@/lib/testing/operations/stopping-plans';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { ended, fakeDeps } from '@/lib/testing/runs/plans';
import { allActions } from './actions';
import { rules } from './safety-order';

const PREFLIGHT = 'The hosts still pass the preflight check.';
/** The engine looks at the nodes for these just before or after a stop, and at the end. */
const LOOKS = ['No other node has gone down.', 'The nodes are running or stopped as planned.'];
const LOOK = 'look';

let events: string[] = [];

function recording({ name, hooks }: SafetyRule): SafetyRule {
  const copies = new Map<Check<unknown>, Check>();
  const copy = (check: Check<unknown>): Check => {
    const run = async () => void (check.title && events.push(check.title.en));
    if (!copies.has(check)) copies.set(check, { ...check, run });
    return copies.get(check);
  };
  return {
    name,
    hooks(...attempt) {
      const real = hooks?.(...attempt);
      return {
        before: (step) => real?.before?.(step).map(copy) ?? [],
        atStop: (step) => real?.atStop?.(step).map(copy) ?? [],
        after: real?.after && copy(real.after),
      };
    },
  };
}

withEngine(() => {});
beforeEach(() => {
  events = [];
  for (const { check, awaitStop, beforeStop, ...declared } of allActions)
    registerAction({
      ...declared,
      describe: () => ({ commands: [] }),
      apply: async ({ step }) => void events.push(`step ${step.key}`),
    });
  for (const rule of rules) registerRule(recording(rule));
  registerNodeObserver(async () => void events.push(LOOK));
  vi.spyOn(logins, 'logOut').mockResolvedValue();
  vi.spyOn(preflights, 'preflight').mockImplementation(async () => {
    events.push(PREFLIGHT);
    return [];
  });
});

const { cluster } = caseOf(knownCluster(defaultHaSpec(hosts(3)), hosts(3)), {}, undefined);

/** Each step gets a stage of its own, so that the order is certain and no check is left out as a repeat. */
function planOf(kind: string): Plan {
  const stages = STOPPING_PLANS[kind](cluster).flatMap(({ title, steps }) =>
    steps.map((step) => ({ key: step.key, title, parallelism: 1, steps: [step] })),
  );
  return { version: 1, kind, title: { en: kind, zh: kind }, stages };
}

test.each([
  'start',
  'stop',
  'restart',
  'rolling-restart',
  'maintenance-enter',
  'licence',
  'backup',
  'restore',
])('%s', async (kind) => {
  const plan = planOf(kind);
  const { steps, finalChecks } = await previewPlan({ clusterId: cluster.id, plan, deps: fakeDeps });
  expect(events).toEqual([]);
  const shown = [
    ...steps.flatMap(({ checks, key }) => [...checks.map(({ en }) => en), `step ${key}`]),
    ...finalChecks.map(({ en }) => en),
  ];
  expect(shown.length).toBeGreaterThan(steps.length);

  expect(await ended(await startRun(plan))).toMatchObject({ status: 'succeeded' });
  expect(events.filter((each) => each !== LOOK)).toEqual(shown.filter((each) => !LOOKS.includes(each)));
  const gaps = (lines: string[]) => lines.join('\n').split(/^step .*$/m);
  const made = gaps(events);
  for (const [at, gap] of gaps(shown).entries())
    if (LOOKS.some((title) => gap.includes(title)))
      expect(made.slice(at, at + 2).join(''), gap).toMatch(/^look$/m);
});

test('a stage writes a check out once, and its other steps refer to that', async () => {
  const plan = { ...planOf('start'), stages: STOPPING_PLANS.start(cluster) };
  const { steps } = await previewPlan({ clusterId: cluster.id, plan, deps: fakeDeps });
  const starts = steps.filter(({ stageKey }) => stageKey === 'controllers');
  const [first, ...others] = starts.map(({ checks }) => checks.map(({ en }) => en).join(' '));
  expect(first).toContain('No data directory is missing');
  expect(others).toEqual(Array(2).fill('As for the same step above.'));
});
