import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { impactOf } from '@/lib/change-control/impact';
import { knownSteps } from '@/lib/cluster/records/known-steps';
import { rollingRestartStages } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { planSteps } from '@/lib/runs/plan-schema';
import { actionFor, withPlanTime } from '@/lib/runs/registry';
import { operationTable } from '@/lib/state/operation-table';
import { clusterContext } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { planOf } from '@/lib/testing/runs/plans';
import { sampleArgs } from '@/lib/testing/sample-args';
import { allActions } from './actions';
import { declarations, operations } from './kinds';
import { registerOperations } from './register';

registerOperations();

const EXPORTS_ONE = /^export const \w+(: (Action|Operation)<| = \w+Action\b)/m;

test('every exported action is declared, and every operation is in lib/registry/kinds.ts', async () => {
  const files = ['lib/cluster', 'lib/operations', 'lib/table-backups', 'lib/partitions']
    .flatMap((dir) => readdirSync(dir, { recursive: true }).map((file) => `${dir}/${file}`))
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && EXPORTS_ONE.test(readFileSync(file, 'utf8')));
  const names = allActions.map(({ name }) => name);
  const listed: unknown[] = Object.values(operations);
  const missing: string[] = [];
  for (const file of files) {
    for (const [name, value] of Object.entries(await import(path.resolve(file)))) {
      const exported = Object(value);
      if (exported.impact && !names.includes(exported.name))
        missing.push(`an operation's actions: ${name} of ${file}`);
      if (exported.gatherFacts && !listed.includes(value)) missing.push(`kinds.ts: ${name} of ${file}`);
    }
  }
  expect(files.length).toBeGreaterThan(50);
  expect(missing).toEqual([]);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});

test('every row of the operation table has one declaration', () => {
  const names = declarations.map((each) => ('name' in each ? each.name : each.kind));
  expect(names.sort()).toEqual(Object.keys(operationTable).sort());
});

test.each(Object.values(knownSteps))('lib/cluster can read the arguments of $name', ({ name, args }) => {
  const own = (field: string, { pattern }: Record<string, unknown>) =>
    !pattern && field === 'address' ? '10.0.0.1' : undefined;
  expect(args.safeParse(sampleArgs(actionFor(name), own)).error).toBeUndefined();
});

test('a plan has the highest impact that its actions declare, and an unknown action is disruptive', () => {
  const impact = (...actions: string[]) =>
    impactOf(planOf({ steps: actions.map((action) => ({ key: action, action })) }));
  expect(impact('await-leader')).toBe('routine');
  expect(impact('await-leader', 'replace-file')).toBe('change');
  expect(impact('replace-file', 'set-online')).toBe('disruptive');
  expect(impact('await-leader', 'of-a-newer-version')).toBe('disruptive');
});

const PLANNED = '2026-01-01T00:00:00.000Z';
const RESUMED = '2026-02-02T00:00:00.000Z';
const spec = defaultHaSpec(hosts(3));
const context = clusterContext({
  cluster: { id: 'c', name: 'demo', installDir: '/opt/dolphindb', spec },
  hosts: hosts(3).map(({ address }) => ({ id: address, address })),
});

test('a run that starts over has the steps that a plan made at that time would have', () => {
  const aliases = ['controller1', 'agent1', 'datanode1'];
  const stepsAt = (since: string) =>
    planSteps({
      stages: [
        ...rollingRestartStages(context, aliases, { since, leader: null }),
        ...startStages(context, undefined, since),
        ...startStages(context),
      ],
    });
  expect(stepsAt(PLANNED)).not.toEqual(stepsAt(RESUMED));
  expect(stepsAt(PLANNED).map((step) => withPlanTime(step, RESUMED))).toEqual(stepsAt(RESUMED));
});

test('the steps of older versions get the new time too, and other arguments named since stay', () => {
  const [step] = planSteps({
    stages: rollingRestartStages(context, ['agent1'], { since: PLANNED, leader: null }),
  });
  const args = { ...step.args, node: step.args.nodes[0], other: { since: PLANNED } };
  const resumed = (action: string) => withPlanTime({ ...step, action, args }, RESUMED).args;
  for (const action of [
    'rolling-gate',
    'rolling-restart',
    'rolling-host-gate',
    'stop-host',
    'rolling-host-ready',
  ])
    expect(resumed(action), action).toEqual({ ...args, since: RESUMED });
  expect(resumed('await-leader')).toEqual(args);
});
