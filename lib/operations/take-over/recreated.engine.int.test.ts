// @needs hosts=1 docker
// Unlike the tests beside it, this one uses the run engine, so the safety rules apply.
import { afterAll, describe, expect, it } from 'vitest';
import { quote } from '@/lib/core/commands/quote';
import { tokensOf } from '@/lib/core/findings/consent';
import { db } from '@/lib/platform/db/client';
import { isDataNodeReady, startNodes } from '@/lib/protocols/dolphindb/nodes';
import { scalar } from '@/lib/protocols/dolphindb/values';
import { succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { withNode } from '@/lib/testing/data';
import { quickProject } from '@/lib/testing/foreign-projects';
import { hasEngine, imageOf } from '@/lib/testing/images';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { onHost, sandboxEnv, until } from '@/lib/testing/ssh/sandbox';
import { admin } from '@/lib/testing/world';
import { backup } from '../metadata-backup/operation';
import { restore } from '../metadata-backup/restore';
import { discoverClusters } from './discover';
import { reviewTakeOver, takeOver } from './take-over';

const old = '/opt/dolphindb-quick';
const inProject = (command: string): Promise<string> =>
  onHost(0, `cd /data/ddb/server/clusterDemo && ${command}`);
const sum = (): Promise<number> =>
  withNode(8711, async (node) =>
    Number(scalar(await node.run('exec sum(v) from loadTable("dfs://kept", "t")'))),
  );

async function startOldProject(): Promise<void> {
  const files = quickProject(imageOf(sandboxEnv('SANDBOX_VERSION')).fileName);
  files['cfg/controller.cfg'] += 'persistenceDir=/data/ddb/\n';
  files['cfg/cluster.cfg'] += 'volumes=/data/ddb/disk/a\n';
  files['docker-compose.override.yml'] = `services:
  ddb_agent1:
    environment: {TOKEN: s3cret-token}
    volumes: ["./disk:/data/ddb/disk", "./modules:/data/ddb/server/modules"]`;
  const writing = Object.entries(files).map(([name, text]) => `printf %s ${quote(text)} > ${name}`);
  await onHost(0, [`mkdir -p ${old}/cfg; cd ${old}`, ...writing, 'docker compose up -d 2>&1'].join('\n'));
  const start = () => outcome(withNode(8900, (leader) => startNodes(leader, ['P1-node1'])));
  await until(async () => (await start()) === 'done', 'a controller that starts the data node');
  await until(() => withNode(8711, isDataNodeReady).catch(() => false), 'a data node that is ready');
  await withNode(8711, (node) =>
    node.run(`t = table(1..3 as k, 10..12 as v)
database("dfs://kept", VALUE, 1..3).createPartitionedTable(t, "t", "k").append!(t)`),
  );
}

describe.runIf(hasEngine())('a project whose containers Deck recreates', () => {
  afterAll(() => onHost(0, 'rm -rf /data/ddb'));
  withContainerWorld();

  it('is taken over with its rows, and a new scan finds nothing wrong', async () => {
    await startOldProject();
    const hostIds = (await db().host.findMany()).map(({ id }) => id);
    const found = (await discoverClusters(hostIds)).clusters[0]?.id ?? '';
    const input = { hostIds, found, name: 'demo', user: 'admin', password: '123456' };
    const { findings } = await reviewTakeOver(input);
    const run = await ended(await takeOver({ ...input, accepted: tokensOf(findings) }, admin));
    expect(run.status, JSON.stringify(run.error)).toBe('succeeded');
    expect(await sum()).toBe(33);
    expect((await discoverClusters(hostIds)).findings).toEqual([]);
  });

  it('gets its lost Compose files back from a backup, and Deck stores none of its variables', async () => {
    const { id: clusterId } = await db().cluster.findFirstOrThrow();
    await succeed(backup('manual'), { clusterId, mode: 'running', programs: false, note: '' });
    const { id } = await db().backup.findFirstOrThrow();
    await inProject('docker compose down 2>&1 && rm .env compose*');
    await succeed(restore, { clusterId, id, what: ['configuration'] });
    expect(await sum()).toBe(33);
    expect(await inProject(`docker compose exec -T agent sh -c 'echo $TOKEN'`)).toContain('s3cret-token');
    const stored = [
      db().run.findMany(),
      db().runLog.findMany(),
      db().runObservation.findMany(),
      db().nodeLaunch.findMany(),
    ];
    expect(JSON.stringify(await Promise.all(stored))).not.toContain('s3cret-token');
  });
});
