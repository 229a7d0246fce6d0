// @needs hosts=1

import { expect, test } from 'vitest';
import { planDeploy } from '@/lib/testing/case';
import { afterTest } from '@/lib/testing/faults';
import { allowedOperation } from '@/lib/testing/operate';
import { runPlan } from '@/lib/testing/run-plan';
import { deployInput, sandboxHosts, sandboxSpec } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';

const connect = sandboxHosts(1);

test('a restart outlasts its steps’ limits while the node flushes and replays', async () => {
  const spec = sandboxSpec({ controllers: 1, dataNodes: 1 });
  // A running node rereads the file only every second, so it must know its stop time from the start.
  await onHost(0, `echo '{"stopMs": 75000}' > /etc/simulator-timing.json`);
  afterTest(0, 'rm /etc/simulator-timing.json');
  expect((await runPlan(planDeploy(deployInput({ spec })), { connect })).errors).toEqual([]);
  await onHost(0, `echo '{"startMs": 50000, "stopMs": 75000}' > /etc/simulator-timing.json`);
  const plan = await allowedOperation({ spec, operation: 'restart', aliases: ['datanode1'] });
  for (const step of plan.stages.flatMap(({ steps }) => steps)) step.timeoutMs = 40_000;
  const { errors, log } = await runPlan(plan, { connect });
  expect(errors).toEqual([]);
  expect(String(log)).toMatch(/datanode1 is flushing its data.*datanode1 is recovering its data/s);
}, 300_000);
