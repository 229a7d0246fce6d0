import { posix } from 'node:path';
import { addMounts } from '@/lib/cluster/installations/containers/add-mounts';
import { removeContainer } from '@/lib/cluster/installations/containers/held-files';
import { hostPathOf } from '@/lib/cluster/installations/containers/mounts';
import {
  type Container,
  type ContainerSettings,
  readProject,
  type Service,
} from '@/lib/cluster/installations/containers/project';
import { run, runLong } from '@/lib/cluster/installations/on-host';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { runningOf } from '@/lib/cluster/rollout/running';
import { shell } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { proveUnused } from '@/lib/safety/deletion/delete-unused';
import { type Move, RepairArgs } from './args';
import {
  copiedPaths,
  copyData,
  destinationFindings,
  earlierCopy,
  isCurrent,
  spaceFindings,
  wasCopied,
} from './host-copy';
import { composeProblem } from './problems';

async function readService(ctx: HostContext, { node, project, service }: RepairArgs): Promise<Service> {
  const { error, services } = await readProject(ctx, project);
  if (error) throw refusalOf([composeProblem(node, error)]);
  return services[service] ?? {};
}

/** Returns the container that has the data, or undefined if it was removed after the copy. */
async function originalOf(ctx: HostContext, args: RepairArgs): Promise<Container | undefined> {
  const { present } = await readService(ctx, args);
  if (present?.id === args.containerId) return present;
  if (await wasCopied(ctx, args)) return undefined;
  throw new AppError('CONTAINER-REPAIR-GONE', {
    en: `The container of ${args.node.alias} was removed before Deck had copied its data.`,
    zh: `Deck 尚未复制完数据，${args.node.alias} 的容器就已被删除。`,
    remedy: {
      en: 'Start the operation again for any container that replaced it. Then restore the missing tables from a backup.',
      zh: '如已有新容器，请重新发起此操作，然后从备份恢复缺失的表。',
    },
  });
}

/** The container may have been started while the run was interrupted, so each step makes sure of the copy. */
async function ensureCopy(ctx: HostContext, args: RepairArgs, container: Container): Promise<void> {
  if ((await runningOf(ctx, [args.node, ...args.nodes])).length === 0) {
    if (container.running) await runLong(ctx, shell`docker stop -t 30 ${container.id}`, 'stop the container');
    if (!(await isCurrent(ctx, args))) await copyData(ctx, args, container);
    if (await isCurrent(ctx, args)) return;
  }
  throw new AppError('CONTAINER-REPAIR-RUNNING', {
    en: `The container of ${args.node.alias} was started again, so a copy of its data would be incomplete.`,
    zh: `${args.node.alias} 的容器被再次启动，此时复制的数据将不完整。`,
    remedy: {
      en: `On ${args.node.address}, run “docker stop ${container.name}”. Then resume the run.`,
      zh: `请在 ${args.node.address} 上执行“docker stop ${container.name}”，然后继续该任务。`,
    },
  });
}

export const copyContainerData = hostAction<RepairArgs>({
  name: 'copy-container-data',
  impact: 'disruptive',
  args: RepairArgs,
  effects: ({ moves }) => ({
    puts: [...new Set(moves.flatMap(({ to, onHost }) => [to, onHost]))].map((path) => ({ path })),
  }),
  needs: () => [{ programs: ['tar'] }],
  async preflight(ctx, args) {
    const remote = await hostOf(ctx);
    const container = await originalOf(remote, args);
    if (!container) return [];
    return [
      ...(await destinationFindings(remote, args, container)),
      ...((await isCurrent(remote, args)) ? [] : await proveUnused(remote, await earlierCopy(remote, args))),
      ...(await spaceFindings(remote, args, container)),
    ];
  },
  describe: ({ containerId, moves }) => ({
    commands: moves.map(
      ({ from, onHost }) =>
        shell`# with docker cp: copy what ${containerId.slice(0, 12)} holds in ${from} to ${onHost}, without the files of the image, and compare it`,
    ),
  }),
  async apply(ctx, args) {
    const container = await originalOf(ctx, args);
    if (container) await ensureCopy(ctx, args, container);
  },
});

const linkCommands = ({ links }: RepairArgs): string[] =>
  links.map(
    ({ path, target }) => shell`mkdir -p ${target} ${posix.dirname(path)} && ln -sfT ${target} ${path}`,
  );

const unmounted = ({ moves }: RepairArgs, settings: ContainerSettings | undefined): Move[] =>
  moves.filter(({ to, onHost }) => hostPathOf(settings?.mounts ?? [], to) !== onHost);

async function mountCopy(ctx: HostContext, args: RepairArgs): Promise<void> {
  const missing = async (): Promise<Move[]> => unmounted(args, (await readService(ctx, args)).next);
  for (const command of linkCommands(args)) await run(ctx, command);
  await addMounts(ctx, args, [
    ...(await missing()).map(({ to }) => to),
    ...args.links.map(({ path }) => path),
  ]);
  const left = await missing();
  if (left.length === 0) return;
  throw new AppError('CONTAINER-REPAIR-MOUNT', {
    en: `The next container of ${args.node.alias} would not see the copied data, because the project mounts something else there.`,
    zh: `项目在相同路径上挂载了其他内容，${args.node.alias} 的新容器将无法访问已复制的数据。`,
    seen: left.map(({ to, onHost }) => `${onHost}:${to}`).join('\n'),
    remedy: {
      en: `In the Compose files in ${args.project}, replace those volumes of the service ${args.service} with the listed ones. Then resume the run.`,
      zh: `请在 ${args.project} 的 Compose 文件中，将服务 ${args.service} 的相应 volumes 替换为所列内容，然后继续该任务。`,
    },
  });
}

/** Mounts the copy and removes the container. The next start creates a new one. */
export const mountContainerData = hostAction<RepairArgs>({
  name: 'mount-container-data',
  impact: 'disruptive',
  args: RepairArgs,
  effects: ({ node }) => ({ empties: [node.alias], commits: true }),
  needs: ({ project }) => [{ writable: [project] }],
  describe: (args) => ({
    commands: [
      ...linkCommands(args),
      shell`# in ${`${args.project}/compose.yaml`}: mount ${[...args.moves.map(({ to }) => to), ...args.links.map(({ path }) => path)]}`,
      shell`# copy any other files of ${args.containerId.slice(0, 12)} to ${`${args.node.dir}/saved`}, then remove it with docker rm`,
    ],
  }),
  async apply(ctx, args) {
    const container = await originalOf(ctx, args);
    if (container) await ensureCopy(ctx, args, container);
    await mountCopy(ctx, args);
    if (container)
      await removeContainer(
        ctx,
        args.node.dir,
        { ...container, running: false },
        await copiedPaths(ctx, args, container),
      );
  },
});
