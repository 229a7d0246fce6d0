import { expect, test, vi } from 'vitest';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster, nodeOf } from '@/lib/testing/operations/known';
import { awaitEveryController } from './await-controllers';
import { controllerFindings } from './findings';

vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({ askControllers: vi.fn() }));

const controllers = [1, 2, 3].map((n) => nodeOf(`controller${n}`, 'controller'));
/** The controllers that are down at each successive poll. */
const away = (...checks: string[][]) =>
  vi.mocked(askControllers).mockImplementation(async (asked) => {
    const now = (checks.length > 1 ? checks.shift() : checks[0]) ?? [];
    return { controllers: asked.map(({ alias }) => ({ reachable: !now.includes(alias) })) } as never;
  });
const ctx = localContext();
const change = (absent?: string[], timeoutMs = 40) =>
  awaitEveryController(
    { ...ctx, step: { ...ctx.step, timeoutMs } },
    { clusterId: 'c', controllers, ...(absent && { absent }) },
  );

test('a node change is blocked while a controller is down, because it would keep the old node list', async () => {
  away(['controller2']);
  await expect(change()).rejects.toMatchObject({
    code: 'SETUP-CONTROLLER-DOWN',
    text: { en: expect.stringContaining('controller2') },
  });
});

test('the change continues when the controller is back, or immediately if that controller is being removed', async () => {
  away(['controller2'], []);
  await change(undefined, 600_000);
  away(['controller2']);
  await change(['controller2']);
});

test('the review reports an offline controller even during a leader election, but not if the cluster is stopped', () => {
  const known = knownCluster();
  const cluster = resolveLayout(known.cluster, known.hosts);
  const down = (...reachable: boolean[]) => {
    const view = { controllers: reachable.map((each) => ({ reachable: each })) } as never;
    return controllerFindings(cluster, { hosts: [], add: [], remove: [] }, view, []).map(
      ({ alias }) => alias,
    );
  };
  expect(down(true, false, true)).toEqual(['controller2']);
  expect(down(false, false, false)).toEqual([]);
});
