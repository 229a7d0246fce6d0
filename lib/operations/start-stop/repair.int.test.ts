// The restart of a hung node during an outage asks for no hazard, and the run's own checks let it pass.
import { beforeAll, expect, test } from 'vitest';
import { freshState } from '@/lib/cluster/observe/fresh';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { review } from '@/lib/operations/operation';
import { createTable, untilAnswering } from '@/lib/testing/data';
import { learnCluster } from '@/lib/testing/learn-cluster';
import { ended } from '@/lib/testing/runs/plans';
import { deployInput } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, withWorld } from '@/lib/testing/world';
import { operate } from './operation';

let clusterId = '';
withWorld();
beforeAll(async () => {
  const spec = defaultHaSpec(deployInput().cluster.spec.hosts, { computeNodesPerHost: 0 });
  clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  await untilAnswering();
  await createTable('dfs://kept');
  await learnCluster(clusterId);
});

const PROCESS = {
  datanode: "pgrep -f 'localSite [^ ]*:datanode[0-9] '",
  controller: "pgrep -f 'dolphindb .*-mode controlle[r]'",
};

async function succeed(verb: 'start' | 'restart', alias: string): Promise<void> {
  const input = { clusterId, aliases: [alias], startAgents: true };
  expect((await review(operate(verb), input)).findings.filter(isHazard)).toEqual([]);
  const { status, error } = await ended(await beginAccepting(operate(verb), input, admin));
  expect(status, JSON.stringify(error)).toBe('succeeded');
}

test.each(['datanode', 'controller'])('one %s hangs, and another has exited', async (role) => {
  await onHost(0, `kill -STOP $(${PROCESS[role]})`);
  await onHost(1, `kill -KILL $(${PROCESS[role]})`);
  await until(async () => {
    const { nodes } = await freshState(await resolveCluster(clusterId));
    return nodes.filter((node) => node.role === role && node.inContact === 'no').length === 2;
  }, 'the outage');
  await succeed('restart', `${role}1`);
  await succeed('start', `${role}2`);
});
