import { describe, expect, test } from 'vitest';
import { allNodes } from '@/lib/cluster/rollout/steps';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterContext } from '@/lib/testing/case';
import { knownCluster, terms } from '@/lib/testing/operations/known';
import type { UpdateLicenceArgs, VerifyLicenceArgs } from './args';
import { keptName, licenceStages } from './plan';
import type { LicenceEffect } from './predict';

const addresses = ['10.0.0.80', '10.0.0.81', '10.0.0.82'];
const context = clusterContext(knownCluster());
const title = { en: 'x', zh: 'x' };
const stageOf = (key: string): PlanStage => ({ key, title, parallelism: 1, steps: [] });

function plan(way: LicenceEffect, change: Record<string, LicenceEffect> = {}, restart: PlanStage[] = []) {
  const ways = new Map(allNodes(context).map(({ alias }) => [alias, change[alias] ?? way]));
  const licence = { id: 'l', sha256: 'a'.repeat(64) };
  return licenceStages({ context, licence, terms, ways, at: '2026-01-02T03:04:05.678Z', restart });
}
const keys = (stages: PlanStage[]) => stages.map(({ key }) => key);

describe('licenceStages', () => {
  test('inspects the file on every installation, replaces it everywhere, updates the nodes and verifies them', () => {
    const stages = plan('online');
    expect(keys(stages)).toEqual([
      'inspect-licence',
      'replace-licence',
      'update-licences',
      'verify-licences',
      'record-licence',
    ]);
    expect(stages[0]?.steps.map(({ host }) => host)).toEqual(addresses);
    expect(stages[1]?.steps.map(({ host }) => host)).toEqual(addresses);
    expect(stages[2]?.steps[0]?.args.nodes).toHaveLength(12);
  });

  test('runs the restart checks before the first write, and restarts after replacing the files', () => {
    const stages = plan('restart', {}, [stageOf('check'), stageOf('rolling-datanodes')]);
    expect(keys(stages)).toEqual([
      'inspect-licence',
      'check',
      'replace-licence',
      'rolling-datanodes',
      'verify-licences',
      'record-licence',
    ]);
  });

  test('skips offline nodes in the update and does not wait for them', () => {
    const stages = plan('online', { datanode1: 'start' });
    const update = stages.find(({ key }) => key === 'update-licences')?.steps[0]?.args as UpdateLicenceArgs;
    const verify = stages.find(({ key }) => key === 'verify-licences')?.steps[0]?.args as VerifyLicenceArgs;
    expect(update.nodes.map(({ alias }) => alias)).not.toContain('datanode1');
    expect(verify.asleep).toEqual(['datanode1']);
    expect(keys(plan('start'))).toEqual(['replace-licence', 'verify-licences', 'record-licence']);
  });

  test('names the saved old file after the plan’s time, so a resume uses the same name', () => {
    expect(keptName('2026-01-02T03:04:05.678Z')).toBe('dolphindb.lic.20260102T030405Z');
    const kept = plan('online')[1]?.steps.map(({ args }) => args.kept);
    expect(new Set(kept)).toEqual(new Set(['dolphindb.lic.20260102T030405Z']));
  });
});
