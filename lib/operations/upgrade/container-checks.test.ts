import { expect, test } from 'vitest';
import { allActions } from '@/lib/registry/actions';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { inContainers, knownCluster } from '@/lib/testing/operations/known';
import { planRollback, planUpgrade, settings } from '@/lib/testing/upgrade-plans';
import { runtimeChecks } from './checks/runtime';
import type { UpgradeMethod } from './schemas';

const known = inContainers(knownCluster());

/** The plan's actions. Each must accept its arguments, and no preview may mention binaries on the host. */
function actionsOf(plan: Plan): string[] {
  return planSteps(plan).map((step) => {
    const action = allActions.find(({ name }) => name === step.action);
    expect(action?.args.parse(step.args)).toEqual(step.args);
    expect(JSON.stringify(action?.describe(step.args, step))).not.toContain('/opt/dolphindb/server');
    return step.action;
  });
}

test.each<UpgradeMethod>(['own', 'rolling'])(
  'a container upgrade pulls the image on all hosts before stopping nodes, and backs up before switching: %s',
  (method) => {
    const plan = planUpgrade(known, { package: known.package, method });
    const actions = actionsOf(plan);
    const first = (name: string) => actions.indexOf(name);
    expect(actions.slice(0, first('stop-nodes')).filter((name) => name === 'pull-image')).toHaveLength(3);
    expect(first('take-backup')).toBeLessThan(first('replace-programs'));
    expect(actions).not.toContain('unpack-new');
    const items = planSteps(plan).flatMap(({ args }) => (args.items ?? []) as { kind: string }[]);
    expect(items.length).toBeGreaterThan(0);
    expect(items.filter(({ kind }) => kind === 'programs')).toEqual([]);
    const replaced = planSteps(plan).find(({ action }) => action === 'replace-programs');
    expect(replaced?.args).toMatchObject({ project: '/opt/dolphindb' });
  },
);

test('a container rollback stops the controllers, restores the backup and the old image, then starts them', () => {
  const actions = actionsOf(planRollback(known, { backup: { id: 'b1', settings } }));
  const order = ['stop-controller', 'restore-backup', 'recall-programs', 'start-controller'];
  expect([...new Set(actions)].filter((name) => order.includes(name))).toEqual(order);
});

test('containers require an image and cannot use upgrade.sh, and other clusters cannot use an image', () => {
  const rules = (containerized: boolean, isImage: boolean, method: UpgradeMethod = 'own') =>
    runtimeChecks({ containerized, image: isImage, method }).length;
  expect([rules(true, true), rules(false, false), rules(false, false, 'script-online')]).toEqual([0, 0, 0]);
  expect([rules(true, false), rules(false, true), rules(true, true, 'script-online')]).toEqual([1, 1, 1]);
});
