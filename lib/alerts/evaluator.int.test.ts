// @needs hosts=0
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { expectations, loadExpectations, noteRun } from '@/lib/monitoring/last-known/planned-stops';
import type { NodeHealth } from '@/lib/monitoring/status/types';
import { db } from '@/lib/platform/db/client';
import { registerOperations } from '@/lib/registry/register';
import { json } from '@/lib/runs/store';
import { openAlerts } from '@/lib/testing/alerts/open-alerts';
import { statusWith } from '@/lib/testing/alerts/scene';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { planOf } from '@/lib/testing/runs/plans';
import { restart, withDatabase } from '@/lib/testing/runs/with-database';
import { ledArgs } from '@/lib/testing/step-args';
import { type AlertKind, alertKinds } from './checks/list';
import { Evaluator } from './evaluator';
import { incidentHistory, openAlertCounts } from './incidents/queries';
import { currentRules, listRules, resetRule, saveRule } from './rules/rules';

const anna = { userId: undefined, userName: 'anna' };
let clusterId: string;

withDatabase();
beforeEach(async () => {
  clusterId = await newCluster();
});
afterEach(() => db().cluster.deleteMany());

const at = new Date('2030-01-15T10:00:00Z');

describe('rules', () => {
  test('a rule change applies immediately, is audited and can be reset to the default', async () => {
    const rule = {
      kind: 'disk-low' as const,
      enabled: false,
      severity: 'info' as const,
      threshold: 20,
      forS: 1,
      clearS: 2,
    };
    await currentRules();
    await saveRule(rule, anna);
    expect((await currentRules()).find(({ kind }) => kind === 'disk-low')).toMatchObject(rule);
    await expect(saveRule({ ...rule, threshold: 0 }, anna)).rejects.toMatchObject({ code: 'ALERT-LIMIT' });
    expect(await outcome(saveRule({ ...rule, kind: 'no-leader' }, anna))).toBe('ALERT-LIMIT');
    await resetRule('disk-low', anna);
    const rows = await listRules();
    expect(rows.map(({ kind }) => kind)).toEqual([...alertKinds]);
    expect(rows.every(({ isStandard }) => isStandard)).toBe(true);
    const audit = await db().auditEntry.findMany({
      where: { objectType: 'alert-rule' },
      orderBy: { id: 'asc' },
    });
    expect(audit.map(({ action }) => action)).toEqual(['alert-rule.update', 'alert-rule.reset']);
  });
});

describe('evaluation', () => {
  let now = at.getTime();
  let health: Record<string, NodeHealth> = {};
  const evaluator = () =>
    new Evaluator(
      () => statusWith(clusterId, health, now),
      () => now,
    );

  async function watch(evaluated: Evaluator, seconds: number): Promise<void> {
    for (let i = 0; i < seconds; i++) {
      now += 1000;
      await evaluated.evaluate(clusterId);
    }
  }
  const open = async () => (await openAlerts()).map(({ rule, subject }) => `${rule} ${subject}`);

  test('an alert is stored once, survives a restart, is counted, and is cleared when the node is back', async () => {
    health = { d1: 'stopped', d2: 'running' };
    const first = evaluator();
    await watch(first, 40);
    expect(await open()).toEqual(['node-down d1']);
    expect(await openAlertCounts()).toMatchObject({
      open: 1,
      byCluster: { [clusterId]: 1 },
      worst: { [clusterId]: 'critical' },
    });
    await restart();
    const second = evaluator();
    await second.load();
    await watch(second, 40);
    expect(await db().alert.count()).toBe(1);
    health = { d1: 'running', d2: 'running' };
    await watch(second, 20);
    expect(await open()).toEqual([]);
    expect((await incidentHistory({ cluster: clusterId })).rows[0]).toMatchObject({
      closedAt: expect.any(String),
      alerts: [{ clearedAt: expect.any(String) }],
    });
  });

  async function stopRun(status: string, stepStatus: string): Promise<string> {
    registerOperations();
    const step = { key: 's1', action: 'stop-nodes', args: ledArgs('d1'), timeoutMs: 1 };
    const plan = json({ ...planOf({ steps: [step] }), kind: 'stop' });
    const run = await db().run.create({
      data: {
        clusterId,
        kind: 'stop',
        plan,
        status,
        requestedBy: 'anna',
        steps: { create: { key: 's1', stageKey: 'stage-1', position: 0, status: stepStatus } },
      },
    });
    await noteRun(run.id, now);
    return run.id;
  }

  test('a node stopped through Deck raises no alert until it is started again, even after Deck restarts', async () => {
    health = { d1: 'running' };
    const evaluated = evaluator();
    const runId = await stopRun('running', 'running');
    await watch(evaluated, 5);
    health = { d1: 'stopped' };
    await watch(evaluated, 100);
    await db().run.update({ where: { id: runId }, data: { status: 'succeeded' } });
    await noteRun(runId, now);
    await watch(evaluated, 100);
    expect(await open()).toEqual([]);
    await restart();
    await loadExpectations();
    const third = evaluator();
    await watch(third, 100);
    expect(await open()).toEqual([]);
    health = { d1: 'running' };
    await watch(third, 10);
    expect(expectations(clusterId, now, 1000).stopped.size).toBe(0);
    health = { d1: 'stopped' };
    await watch(third, 40);
    expect(await open()).toEqual(['node-down d1']);
  });

  test('a node that is still running after a failed stop is monitored again', async () => {
    health = { d1: 'running' };
    const evaluated = evaluator();
    await stopRun('failed', 'failed');
    now += 120_000;
    await db().run.updateMany({ data: { status: 'failed' } });
    const since = at.getTime() - 1;
    const status = statusWith(clusterId, health, since);
    expect(expectations(clusterId, now, 1000).stopped).toEqual(new Set(['d1']));
    await new Evaluator(
      () => status,
      () => now,
    ).evaluate(clusterId);
    expect(expectations(clusterId, now, 1000).stopped.size).toBe(0);
    health = { d1: 'stopped' };
    await watch(evaluated, 40);
    expect(await open()).toContain('node-down d1');
  });

  test('a rule’s new delay and severity apply immediately, and disabling the rule clears its alert', async () => {
    health = { d1: 'stopped' };
    const evaluated = evaluator();
    const rule = {
      kind: 'node-down' as AlertKind,
      severity: 'warning' as const,
      threshold: null,
      forS: 1,
      clearS: 1,
    };
    await saveRule({ ...rule, enabled: true }, anna);
    await watch(evaluated, 3);
    expect(await openAlerts()).toMatchObject([{ severity: 'warning' }]);
    await saveRule({ ...rule, enabled: false }, anna);
    await watch(evaluated, 1);
    expect(await open()).toEqual([]);
    await resetRule('node-down', anna);
  });
});
