// @needs hosts=1 docker
import { afterAll, beforeAll, expect, it } from 'vitest';
import { belongingTo, parseScan, scanCommand } from '@/lib/cluster/installations/process/process-scan';
import { agentsOf, type ClusterContext, resolveInstallations } from '@/lib/cluster/records/layout';
import type { InstalledAt, NodeArgs } from '@/lib/cluster/records/node';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { stopStages } from '@/lib/cluster/rollout/stop-stages';
import { quote } from '@/lib/core/commands/quote';
import { renderContainers } from '@/lib/core/topology/compose';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { clustersIn } from '@/lib/operations/take-over/clusters';
import { seeHost } from '@/lib/operations/take-over/discover';
import { takeOverPlan } from '@/lib/operations/take-over/plan';
import { storedFrom } from '@/lib/operations/take-over/to-installations';
import { validateFound } from '@/lib/operations/take-over/validate';
import { isDataNodeReady, startNodes } from '@/lib/protocols/dolphindb/nodes';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { withNode } from '@/lib/testing/data';
import { emptyEngine, hasEngine, imageOf } from '@/lib/testing/images';
import { mustRun } from '@/lib/testing/run-plan';
import { useSandboxSources } from '@/lib/testing/sandbox';
import { connectAs, onHost, sandboxEnv, sandboxHost, until } from '@/lib/testing/ssh/sandbox';

const dir = '/opt/dolphindb';
const compose = (words: string) => onHost(0, `cd ${dir} && docker compose ${words} 2>&1`);

/** Starts it as a user would in the controller's web console. */
async function startDataNode(): Promise<void> {
  const started = () => withNode(8800, (leader) => startNodes(leader, ['datanode1'])).then(() => true);
  await until(() => started().catch(() => false), 'a controller that starts the data node');
  await until(() => withNode(8802, isDataNodeReady).catch(() => false), 'a data node that is ready');
}

const rows = () =>
  withNode(8802, async (node) => scalar(await node.run('exec sum(v) from loadTable("dfs://kept", "t")')));

beforeAll(useSandboxSources);
beforeAll(emptyEngine);
afterAll(emptyEngine);

/** The data node's process, as Deck recognises it. */
async function dataNode(conn: HostConnection, at: InstalledAt): Promise<number | undefined> {
  const { stdout } = await conn.exec(scanCommand(at), { timeoutMs: 60_000 });
  return belongingTo(parseScan(stdout)).find(({ localSite }) => localSite?.endsWith(':datanode1'))?.pid;
}

/** Takes the project over while its `.env` names an image that does not run. */
async function takeOverEdited(conn: HostConnection, context: ClusterContext): Promise<void> {
  const inProject = (command: string) => onHost(0, `cd ${dir} && ${command}`);
  const files = 'cat .env compose*';
  const before = await inProject(
    `sed -i.old 's/:v.*/:v9.00.9/' .env && echo 'services: {}' > compose.override.yaml && ${files}`,
  );
  const version = sandboxEnv('SANDBOX_VERSION');
  const plan = takeOverPlan(context, { id: '', fileName: version, version, variant: '' });
  await mustRun(
    { ...plan, stages: plan.stages.filter(({ key }) => key !== 'backups') },
    { connect: async () => conn },
  );
  expect(await inProject(files)).toBe(before);
  const running = await inProject(
    `mv .env.old .env && docker inspect -f '{{.Image}}' $(docker compose ps -q agent)`,
  );
  expect(`sha256:${JSON.parse(await inProject('cat .deck.json')).package.binarySha256}`).toBe(running.trim());
}

/** Does what Deck does after a take-over: finds the cluster, restarts the agent while its node runs, then stops and starts everything. */
async function asDeck(): Promise<void> {
  const host = { id: 'h1', name: 'P1', address: sandboxHost(0) };
  const conn = await connectAs(0, 'root', { sudo: 'none' });
  try {
    const seen = await seeHost(conn, host);
    const [cluster] = clustersIn([seen]);
    if (!cluster) throw new Error(JSON.stringify(seen.processes));
    expect(validateFound(cluster, { hosts: [seen], others: [] })).toEqual([]);
    const installations = resolveInstallations(storedFrom(cluster), cluster.spec, [host]);
    const context: ClusterContext = { owner: { clusterId: 'c1', clusterName: 'demo' }, installations };
    await takeOverEdited(conn, context);
    const title = { en: 'again', zh: '重启' };
    const again = (nodes?: NodeArgs[]) => {
      const stages = [...stopStages(context, nodes), ...startStages(context, nodes)];
      return mustRun({ version: 1, kind: 'restart', title, stages }, { connect: async () => conn });
    };
    const [at] = installations;
    if (!at) throw new Error('nothing is stored');
    const before = await dataNode(conn, at);
    expect(before).toBeGreaterThan(0);
    await again(agentsOf(context));
    expect(await dataNode(conn, at), 'the data node goes on without its agent').toBe(before);
    await again();
    expect(await dataNode(conn, at)).not.toBe(before);
  } finally {
    conn.close();
  }
}

it('a cluster runs from the rendered files alone, and its nodes shut down cleanly and keep their data', async (test) => {
  if (!hasEngine()) {
    console.error('NOT TESTED: containers. The hosts of this machine can have no engine.');
    return test.skip('the hosts have no engine');
  }
  const image = imageOf(sandboxEnv('SANDBOX_VERSION')).fileName;
  const spec = defaultHaSpec([{ name: 'P1', address: sandboxHost(0) }], { computeNodesPerHost: 0 });
  const files = renderContainers(spec, { dir, image });
  const writing = Object.entries(files).map(
    ([name, text]) => `printf %s ${quote(text)} > ${quote(name.replace('P1', dir))}`,
  );
  await onHost(0, [`mkdir -p ${dir}/config`, ...writing].join('\n'));

  await compose('up -d --wait');
  await startDataNode();
  await withNode(8802, (node) =>
    node.run(`db = database("dfs://kept", VALUE, 1..3)
t = table(1..3 as k, 10..12 as v)
db.createPartitionedTable(t, "t", "k").append!(t)`),
  );
  await compose('down');
  for (const log of ['datanode1', 'agent', 'controller'])
    expect(await onHost(0, `tail -n 1 ${dir}/log/${log}.log`), log).toContain('MainServer shutdown');

  await compose('up -d --wait');
  await startDataNode();
  expect(Number(await rows())).toBe(33);
  await asDeck();
  expect(Number(await rows())).toBe(33);
});
