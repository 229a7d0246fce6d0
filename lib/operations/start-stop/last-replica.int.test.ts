import { expect, test, vi } from 'vitest';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { checkOperation } from '@/lib/cluster/rollout/check-operation';
import { resumeAccepting } from '@/lib/testing/case';
import { createTable, untilAnswering } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { sandboxSpec } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { operate } from './operation';

withWorld();

const pidOf = (host: number) => onHost(host, `pgrep -f 'localSite [^ ]*:datanode${host + 1} '; true`);

test('a stop keeps the last replica online if the other one fails after the first check, also when resumed', async () => {
  const clusterId = await deployCluster('demo', '/opt/dolphindb', sandboxSpec({ controllers: 1 }));
  await untilAnswering();
  await createTable('dfs://lone');
  const pid = await pidOf(0);
  expect(pid).toMatch(/\d/);
  vi.spyOn(checkOperation, 'apply').mockImplementationOnce(async (_ctx, { controllers }) => {
    await onHost(1, `kill -9 ${await pidOf(1)}`);
    await until(async () => {
      const { nodes } = await askControllers(controllers);
      return nodes.some(({ alias, online }) => alias === 'datanode2' && !online);
    }, 'the leader has noticed');
  });
  const input = { clusterId, aliases: ['datanode1'] };
  const refused = { status: 'failed', error: { code: 'OPERATE-LAST-REPLICA' } };

  const runId = await beginAccepting(operate('stop'), input, admin);
  expect(await ended(runId)).toMatchObject(refused);
  expect(await ended(await resumeAccepting(runId, admin))).toMatchObject(refused);
  expect(await pidOf(0)).toBe(pid);

  // A new review shows the hazard, and the user can accept it.
  expect((await ended(await beginAccepting(operate('stop'), input, admin))).status).toBe('succeeded');
  expect(await pidOf(0)).toBe('');
});
