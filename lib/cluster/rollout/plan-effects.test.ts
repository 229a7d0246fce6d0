import { expect, test } from 'vitest';
import { registerOperations } from '@/lib/registry/register';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { ledArgs, nodeArgs } from '@/lib/testing/step-args';
import { lastSteps, plannedNodes } from './plan-effects';

registerOperations();

const step = (action: string, args: Record<string, unknown>): PlanStep => ({
  key: `${action}@${JSON.stringify(args)}`,
  title: { en: '', zh: '' },
  action,
  args,
  timeoutMs: 1,
});
const plan = (...steps: PlanStep[]): Plan => ({
  version: 1,
  kind: 'x',
  title: { en: '', zh: '' },
  stages: [{ key: 's', title: { en: '', zh: '' }, parallelism: 1, steps }],
});
const stop = (...aliases: string[]) => step('stop-nodes', ledArgs(...aliases));

test('a stop counts its target nodes as stopped, but not the controllers that it only queries', () => {
  const found = plannedNodes(
    plan(stop('d1', 'd2'), step('stop-agent', { node: nodeArgs('a1', 'agent') })),
    () => true,
  );
  expect(found).toEqual({ stopped: ['d1', 'd2', 'a1'], started: [] });
});

test('a stop step that has not started counts no nodes as stopped', () => {
  const first = stop('d1');
  const found = plannedNodes(plan(first, stop('d2')), (key) => key === first.key);
  expect(found.stopped).toEqual(['d1']);
});

test('a restart expects its nodes to be running, even if it is interrupted after the stop', () => {
  const halt = stop('d1');
  const found = plannedNodes(plan(halt, step('start-nodes', ledArgs('d1'))), (key) => key === halt.key);
  expect(found).toEqual({ stopped: [], started: ['d1'] });
});

test('a rolling restart expects its node to be running, and a removed node is expected to be stopped', () => {
  const restart = step('rolling-restart', {
    ...ledArgs(),
    node: nodeArgs('d1'),
    since: new Date(0).toISOString(),
    confirmed: false,
  });
  expect(plannedNodes(plan(restart), () => true)).toEqual({ stopped: [], started: ['d1'] });
  expect(
    plannedNodes(
      plan(step('remove-nodes', { ...ledArgs('d1'), staying: [], settings: { add: [], remove: [] } })),
      () => true,
    ).stopped,
  ).toEqual(['d1']);
});

test('read-only steps affect no nodes', () => {
  expect(plannedNodes(plan(step('await-agents', ledArgs('a1'))), () => true)).toEqual({
    stopped: [],
    started: [],
  });
});

test('the last started step determines whether a run stopped a node or was starting it', () => {
  const halt = stop('d1', 'd2');
  const start = step('start-nodes', ledArgs('d1', 'd2'));
  const after = (...begun: PlanStep[]) =>
    lastSteps(plan(halt, start), (key) => begun.some((one) => one.key === key)).get('d1');
  expect(after()).toBeUndefined();
  expect(after(halt)).toEqual({ key: halt.key, starts: false });
  expect(after(halt, start)).toEqual({ key: start.key, starts: true });
});
