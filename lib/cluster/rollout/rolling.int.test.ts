import { beforeAll, describe, expect, test } from 'vitest';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { openSession } from '@/lib/protocols/dolphindb/session';
import type { Plan } from '@/lib/runs/plan';
import { planDeploy } from '@/lib/testing/case';
import { createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { mustRun, type Outcome, outsideDeck, type RunOptions, runPlan } from '@/lib/testing/run-plan';
import { deployInput, sandboxHosts, sandboxSpec, useSandboxBackups } from '@/lib/testing/sandbox';
import { until } from '@/lib/testing/ssh/sandbox';
import { planRollback, planUpgrade, settings } from '@/lib/testing/upgrade-plans';

const old = sandboxVersion;
const next = old.replace(/\.\d+$/, (last) => `.${Number(last.slice(1)) + 1}`);
const connect = sandboxHosts(3);
const deployment = () => deployInput({ spec: sandboxSpec({ dataNodes: 3 }) });
const spec = () => deployment().cluster.spec;

async function leader(): Promise<string | null> {
  const sites = spec()
    .nodes.filter(({ role }) => role === 'controller')
    .map(({ host, port, alias }) => ({ host, port, alias }));
  return (await findLeader(sites)).leader?.alias ?? null;
}

const hostOfNode = (alias: string | null) => spec().nodes.find((node) => node.alias === alias)?.host;

const rolling = async (leads?: string | null): Promise<Plan> =>
  outsideDeck(
    planUpgrade(deployment(), {
      method: 'rolling',
      backupId: 'r1',
      from: old,
      package: packageOf(next),
      leader: leads === undefined ? await leader() : leads,
    }),
  );

const rollback = (): Plan =>
  outsideDeck(
    planRollback(deployment(), {
      from: { version: old, variant: '' },
      backup: { id: 'r1', settings, byHost: true, keepMetadata: true },
      stamp: 'back',
    }),
  );

const run = (plan: Plan, options: Partial<RunOptions> = {}): Promise<Outcome> =>
  runPlan(plan, { connect, ...options });

/** Versions that the nodes of each host report. */
async function versions(): Promise<Record<string, string[]>> {
  const found: Record<string, string[]> = {};
  for (const { host, port } of spec().nodes) {
    const session = await openSession({ host, port });
    const { number } = await version(session);
    session.close();
    found[host] = [...new Set([...(found[host] ?? []), number])];
  }
  return found;
}

const order = (plan: Plan) =>
  plan.stages.flatMap(({ key }) => (key.startsWith('gate@') ? [key.slice('gate@'.length)] : []));

beforeAll(async () => {
  buildPackage(next);
  useSandboxBackups();
  await mustRun(planDeploy(deployment()), { connect });
  await until(async () => (await leader()) !== null, 'a leader');
  await untilAnswering();
  await createTable('dfs://kept');
});

describe('a rolling upgrade', () => {
  test('runs with mixed versions when interrupted, skips finished hosts when replanned, and rolls back with every row', async () => {
    const plan = await rolling();
    const [first, second, last] = order(plan);
    expect(last).toBe(hostOfNode(await leader()));
    const { errors } = await run(plan, { beforeStage: (key) => key !== `gate@${second}` });
    expect(errors).toEqual([]);
    expect(await versions()).toEqual({
      [first as string]: [next],
      [second as string]: [old],
      [last as string]: [old],
    });
    await until(async () => (await leader()) !== null, 'a leader');
    const only = (host = '') => ({
      beforeStage: (key: string) => !key.startsWith('gate@') || key === `gate@${host}`,
    });
    const again = await run(await rolling(), only(first));
    expect(again.errors).toEqual([]);
    // Completed steps are not repeated: their nodes keep running.
    for (const step of ['gate', 'stop-nodes', 'stop-agent', 'stop-nodes-again', 'stop-controller'])
      expect(again.steps.get(`${step}@${first}`)).toBe('skipped');
    const others = spec().nodes.filter(({ role, host }) => role === 'controller' && host === second);
    const misled = await run(await rolling(others[0]?.alias), {
      beforeStage: (key) => !key.startsWith('stop@') || key === `stop@${first}`,
    });
    expect(misled.errors.map(({ code, key }) => [code, key])).toEqual([['ROLLING-LEADER', `gate@${last}`]]);
    const back = await run(rollback());
    expect(back.errors).toEqual([]);
    expect(back.steps.get(`restore-backup@${second}`)).toBe('skipped');
    expect(new Set(Object.values(await versions()).flat())).toEqual(new Set([old]));
    expect(await rowsIn('dfs://kept')).toBe(12);
  });
});
