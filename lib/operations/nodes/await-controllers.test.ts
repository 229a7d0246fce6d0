import { expect, test, vi } from 'vitest';
import { resolveLayout } from '@/lib/clusters/resolve-cluster';
import { askControllers } from '@/lib/installations/sessions/controllers';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster, nodeOf } from '@/lib/testing/operations/known';
import { awaitEveryController } from './await-controllers';
import { controllerFindings } from './findings';

vi.mock('@/lib/installations/sessions/controllers', () => ({ askControllers: vi.fn() }));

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

test('nodes do not change while a controller is away that would keep the old list', async () => {
  away(['controller2']);
  await expect(change()).rejects.toMatchObject({
    code: 'SETUP-CONTROLLER-DOWN',
    text: { en: expect.stringContaining('controller2') },
  });
});

test('the change goes on when the controller is back, and at once when it leaves permanently', async () => {
  away(['controller2'], []);
  await change(undefined, 600_000);
  away(['controller2']);
  await change(['controller2']);
});

test('the review names it also while the others elect a leader, but not where the whole cluster is stopped', () => {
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
