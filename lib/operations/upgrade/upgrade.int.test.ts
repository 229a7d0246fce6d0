import { beforeAll, describe, expect, test } from 'vitest';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import type { Plan } from '@/lib/runs/plan';
import { planDeploy } from '@/lib/testing/case';
import { appendRows, createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { buildPackage, packageOf, sandboxVersion } from '@/lib/testing/packages';
import { mustRun, type Outcome, outsideDeck, type RunOptions, runPlan } from '@/lib/testing/run-plan';
import {
  addresses,
  deployInput,
  everywhere,
  sandboxHosts,
  sandboxSpec,
  useSandboxBackups,
} from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { planRollback, planUpgrade, settings } from '@/lib/testing/upgrade-plans';

const dir = '/opt/dolphindb';
const { binary } = pathsOf({ dir });
const connect = sandboxHosts(3);
const deployment = () => deployInput({ spec: sandboxSpec() });

const upgrade = (from: string, to: string, backupId: string): Plan =>
  outsideDeck(
    planUpgrade(deployment(), { from, package: packageOf(to), upgradeId: `u${backupId}`, backupId }),
  );

const run = (plan: Plan, options: Partial<RunOptions> = {}): Promise<Outcome> =>
  runPlan(plan, { connect, ...options });

const hashes = () => everywhere(`sha256sum < ${binary}`);
const held = () => everywhere(`[ ! -e ${holdPath(dir)} ] || echo held`);

const rows = () => rowsIn('dfs://ops');
/** The user's own files: configuration, licence and a custom plugin. */
const own = () =>
  everywhere(
    `cd ${dir}/server && sha256sum dolphindb.lic dolphindb.cfg clusterDemo/config/controller.cfg clusterDemo/config/agent.cfg plugins/own/x`,
  );

beforeAll(async () => {
  buildPackage('2.00.12.1');
  useSandboxBackups();
  await mustRun(planDeploy(deployment()), { connect });
  await untilAnswering();
  await createTable('dfs://ops');
  await everywhere(`mkdir -p ${dir}/server/plugins/own && echo mine > ${dir}/server/plugins/own/x`);
});

describe('a full upgrade with the built-in method', () => {
  test('resumes after an interruption during replacement, replaces the binaries and keeps the user’s files', async () => {
    const before = await hashes();
    const kept = await own();
    const plan = upgrade(sandboxVersion, '2.00.12.1', 'b1');
    const cut = await run(plan, { beforeStage: (key) => key !== 'replace-programs' });
    expect(cut.errors).toEqual([]);
    expect(await hashes()).toEqual(before);
    expect(await held()).toEqual(['held', 'held', 'held']);
    // Simulate a run that died after some of the renames. The old package's record is saved before the first
    // rename.
    await onHost(
      0,
      `cd ${dir} && cp .deck.json .deck/upgrade/marker.old && mv -f .deck/upgrade/server/dolphindb.dos server/dolphindb.dos`,
    );
    const outcome = await run(plan);
    expect(outcome.errors).toEqual([]);
    expect(outcome.steps.get(`take-backup@${addresses[0]}`)).toBe('skipped');
    expect(new Set(await hashes()).size).toBe(1);
    expect(await hashes()).not.toEqual(before);
    expect(await own()).toEqual(kept);
    expect(await held()).toEqual(['', '', '']);
    expect(await rows()).toBe(12);
  });

  test('skips the replacement and restarts no controller when run again', async () => {
    const pids = () => everywhere('pgrep -f "mode [c]ontroller"');
    const before = await pids();
    const again = upgrade(sandboxVersion, '2.00.12.1', 'b1');
    const outside = { ...again, stages: again.stages.filter(({ key }) => !/^stop-|backup/.test(key)) };
    const { steps, errors } = await run(outside);
    expect(errors).toEqual([]);
    expect(steps.get(`replace-programs@${addresses[0]}`)).toBe('skipped');
    expect(await pids()).toEqual(before);
  });
});

test('a JIT cluster upgrades to the ABI build of 3.00.6 and rolls back to the JIT build', async () => {
  await appendRows('dfs://ops');
  const marker = `${dir}/.deck.json`;
  const variants = async () =>
    (await everywhere(`cat ${marker}`)).map((text) => JSON.parse(text).package.variant);
  await everywhere(`sed -i -E 's/("variant": ?)""/\\1"JIT"/' ${marker}`);
  buildPackage('3.00.6', '--variant', 'ABI');
  const from = { version: '2.00.12.1', variant: 'JIT' };
  const plan = planUpgrade(deployment(), {
    package: { ...packageOf('3.00.6'), variant: 'ABI' },
    upgradeId: 'ub2',
    backupId: 'b2',
    seen: { from, installations: [], leader: null },
  });
  expect((await run(outsideDeck(plan))).errors).toEqual([]);
  expect(await variants()).toEqual(['ABI', 'ABI', 'ABI']);
  const back = planRollback(deployment(), { from, backup: { id: 'b2', settings }, stamp: 'to-b2' });
  expect((await run(outsideDeck(back))).errors).toEqual([]);
  expect(await variants()).toEqual(['JIT', 'JIT', 'JIT']);
  expect(await rows()).toBe(24);
});
