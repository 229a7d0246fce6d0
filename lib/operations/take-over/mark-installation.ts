import { z } from 'zod';
import { PackageArgs } from '@/lib/cluster/installations/args';
import { readProject } from '@/lib/cluster/installations/containers/project';
import { programsCommand, programsName, programsOf } from '@/lib/cluster/installations/image';
import { inspectDirectory, type Marker, writeMarker } from '@/lib/cluster/installations/marker';
import { run } from '@/lib/cluster/installations/on-host';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { runsPackage, versionOf } from '@/lib/cluster/installations/sessions/version';
import { InstalledAt, NodeArgs } from '@/lib/cluster/records/node';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Action, HostContext } from '@/lib/runs/action';

export const MarkArgs = InstalledAt.extend({
  clusterId: z.string(),
  clusterName: z.string(),
  /** The controller or agent that runs from the installation and is used to verify it. */
  node: NodeArgs,
  package: PackageArgs,
});
export type MarkArgs = z.infer<typeof MarkArgs>;

async function markerIn(ctx: HostContext, dir: string): Promise<Marker | undefined> {
  const state = await inspectDirectory(ctx, dir);
  return state.kind === 'marked' ? state.marker : undefined;
}

/** A project's files may name another image than its containers run. */
async function runningPrograms(
  ctx: HostContext,
  args: MarkArgs,
): Promise<{ binarySha256: string; image?: string }> {
  const project = args.project ? await readProject(ctx, args.project) : undefined;
  const container = project?.services[args.node.start?.service ?? '']?.present;
  if (container?.imageId) return { binarySha256: container.imageId, image: container.image };
  return { binarySha256: (await programsOf(ctx, args)) ?? '' };
}

function otherVersion(alias: string, found: string, wanted: string): AppError {
  return new AppError('TAKE-VERSION', {
    en: `${alias} now runs version ${found}, but Deck expected ${wanted}.`,
    zh: `${alias} 当前运行 ${found} 版本，而非 ${wanted}。`,
    remedy: {
      en: 'The cluster changed during the take-over. When all its nodes run the same version, choose “Scan again…” on the cluster’s Overview.',
      zh: '集群在接管期间发生了变更。待所有节点版本一致后，请在集群的概览页选择“重新扫描…”。',
      targets: ['operation rescan'],
    },
  });
}

/** Records the owner and package in an installation that Deck did not set up, after verifying that its node runs from there. */
export const markInstallation: Action<MarkArgs> = {
  name: 'mark-installation',
  impact: 'disruptive',
  args: MarkArgs,
  describe: ({ node, ...at }) => ({
    commands: [
      shell`# ask ${node.alias}: getHomeDir() lies in ${pathsOf(at).data}; version()`,
      programsCommand(at),
      shell`# record cluster, version and SHA-256 in ${ownPathsOf(at.dir).marker}`,
    ],
  }),
  async check(ctx, args) {
    const { clusterId, dir, package: pkg } = args;
    const remote = await hostOf(ctx);
    const marker = await markerIn(remote, dir);
    if (marker?.cluster.id !== clusterId || marker.package?.version !== pkg.version) return 'needed';
    return (await runningPrograms(remote, args)).binarySha256 === marker.package.binarySha256
      ? 'done'
      : 'needed';
  },
  async apply(ctx, args) {
    const { dir, node, package: pkg } = args;
    const found = await versionOf(node);
    if (!(await runsPackage(args.clusterId, pkg.version, found)))
      throw otherVersion(node.alias, found, pkg.version);
    const remote = await hostOf(ctx);
    const before = (await markerIn(remote, dir))?.package;
    await run(remote, `mkdir -p ${quote(ownPathsOf(dir).staging)}`);
    const { fileName, version, variant } = pkg;
    const sha256 = before?.version === version ? before.sha256 : '';
    const running = await runningPrograms(remote, args);
    await writeMarker(remote, dir, {
      cluster: { id: args.clusterId, name: args.clusterName },
      package: { fileName, version, variant, sha256, ...running },
    });
    ctx.log(`${args.project ?? programsName(args)}: ${fileName}, SHA-256 ${running.binarySha256}`);
  },
};
