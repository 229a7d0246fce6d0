import 'server-only';
import pMap from 'p-map';
import { z } from 'zod';
import { AT_ONCE, clusterPlugins } from '@/lib/cluster/plugins/inventory';
import { probePaths, READING, readDescriptions, readLoads } from '@/lib/cluster/plugins/probe';
import type { NodePlugins, PastInstall } from '@/lib/cluster/plugins/view';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { stepsOf } from '@/lib/runs/find-steps';
import { newestFirst } from '@/lib/runs/order';
import { to } from '@/lib/runs/result';
import { storedPlan } from '@/lib/runs/stored-plan';
import type { Operation } from '../operation';
import { placePluginFiles, restorePluginFiles } from './actions';
import type { FilesArgs, UploadToInstall } from './args';
import { keptDir, stateCommand } from './commands';
import { restoreStages } from './plan';
import { isRestorable, type Kept, revertFindings } from './revert-findings';

const Input = z.object({ clusterId: z.string().max(64), installRunId: z.string().max(64) });
type Input = z.infer<typeof Input>;

interface Facts {
  name: string;
  changeId: string;
  nodes: NodePlugins[];
  kept: Kept[];
}

/** Returns a cluster's latest installations of files, newest first. */
export async function pastInstalls(clusterId: string): Promise<PastInstall[]> {
  const runs = await db().run.findMany({
    where: { clusterId, kind: { in: ['install-plugin', 'revert-plugin'] } },
    orderBy: newestFirst,
    take: 50,
  });
  const reverted = runs
    .filter(({ status }) => status === 'succeeded')
    .flatMap((run) => stepsOf(storedPlan(run), restorePluginFiles))
    .map(({ args }) => args.changeId);
  return runs
    .filter(({ kind }) => kind === 'install-plugin')
    .map((run) => ({
      runId: run.id,
      title: storedPlan(run).title,
      at: run.createdAt.toISOString(),
      isComplete: run.status === 'succeeded',
      isReverted: stepsOf(storedPlan(run), placePluginFiles).some(({ args }) =>
        reverted.includes(args.changeId),
      ),
    }));
}

async function readKept(
  conn: HostConnection,
  args: FilesArgs,
  target: UploadToInstall,
): Promise<Omit<Kept, 'hostId'>> {
  const previous = `${keptDir(args, target)}/previous`;
  const { stdout } = await conn.exec(stateCommand(args, target), { ...READING, timeoutMs: 60_000 });
  const [plugin] = target.kind === 'plugin' ? await readDescriptions(conn, [previous]) : [];
  return {
    address: conn.address,
    dir: args.dir,
    target,
    holds: stdout.trim() as Kept['holds'],
    wasAbsent:
      target.kind === 'plugin' ? !plugin : (await probePaths(conn, [previous]))(previous).type === 'none',
    version: plugin?.version,
    loads: target.kind === 'script' ? await readLoads(conn, previous) : [],
  };
}

async function gatherFacts(cluster: ResolvedCluster, { clusterId, installRunId: id }: Input): Promise<Facts> {
  const run = await db().run.findFirst({ where: { id, clusterId, kind: 'install-plugin' } });
  if (!run) throw new AppError('NOT-FOUND', { en: 'There is no such run.', zh: '任务不存在。' });
  const steps = stepsOf(storedPlan(run), placePluginFiles);
  const nodes = (await clusterPlugins(cluster)).nodes.filter((node) =>
    steps.some(({ hostId }) => hostId === node.hostId),
  );
  const targets = steps
    .filter(({ hostId, args }) =>
      nodes.some((node) => node.files && node.hostId === hostId && node.dir === args.dir),
    )
    .flatMap(({ hostId = '', args }) => args.targets.map((target) => ({ hostId, args, target })));
  const kept = await pMap(
    targets,
    async ({ hostId, args, target }) => ({
      hostId,
      ...(await onHost(hostId, (conn) => readKept(conn, args, target))),
    }),
    { concurrency: AT_ONCE },
  );
  const first = steps[0]?.args;
  return { name: first?.targets[0]?.name ?? '', changeId: first?.changeId ?? '', nodes, kept };
}

/** Restores the files that an installation replaced, even if it stopped halfway. Shows the paths. */
export const revertPlugin: Operation<Input, Facts, string[]> = {
  kind: 'revert-plugin',
  policy: { effect: 'files', resumeAfter: ['none', 'start-stop'] },
  shellAccess: true,
  help: {
    summary: { en: 'Restore the files that an installation replaced', zh: '恢复安装时被替换的文件' },
    notes: '`installRunId` is the id of an `install-plugin` run. Needs the operator role on all clusters.',
  },
  example: { installRunId: 'RUN_ID' },
  outcome: {
    changes: { en: 'The files from before the installation return.', zh: '恢复安装前的文件。' },
    back: { en: 'Install the upload again.', zh: '重新安装该文件。' },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The plugin’s installation is reverted.', zh: '插件安装已撤回。' },
    links: [to.plugins],
  },
  family: 'startStop',
  actions: [restorePluginFiles],
  input: Input,
  title: ({ cluster, facts: { name } }) => ({
    en: `Revert the installation of ${name} on ${cluster.name}`,
    zh: `撤销 ${cluster.name} 上 ${name} 的安装`,
  }),
  gatherFacts,
  validate: ({ facts }) => revertFindings(facts.kept, facts.nodes),
  plan: ({ cluster, facts }) =>
    restoreStages(contextOf(cluster), facts.changeId, facts.kept.filter(isRestorable)),
  show: ({ facts }) =>
    facts.kept.filter(isRestorable).map(({ address, target }) => `${address}: ${target.path}`),
};
