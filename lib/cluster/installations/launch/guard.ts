// Installs the guards of Deck's units, and keeps their lists of directories up to date.
import { posix } from 'node:path';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { HostContext } from '@/lib/runs/action';
import { asRoot } from '../process/systemd';
import {
  type ClusterData,
  dataFiles,
  type GuardFile,
  guardFiles,
  guardPaths,
  guardsCommand,
  isEarlierScript,
  outdatedIn,
} from '../process/systemd-guard';
import { unitName } from '../process/systemd-unit';
import { briefly, querying, runCheck } from '../remote';
import { launchStore } from './store';

export async function clusterData(clusterId: string): Promise<ClusterData> {
  const store = launchStore();
  return { nodes: await store.nodes(clusterId, { evenDraft: true }), records: await store.data(clusterId) };
}

/** Keeps an older list from overwriting a newer one. */
const inTurn = (ctx: HostContext, work: () => Promise<void>): Promise<void> =>
  singleton('guard-turns', keyedMutex)(`${ctx.clusterId} ${ctx.conn.address}`, work);

async function write(ctx: HostContext, files: GuardFile[]): Promise<void> {
  if (files.length === 0) return;
  await asRoot(ctx, shell`mkdir -p -m 755 ${[...new Set(files.map(({ path }) => posix.dirname(path)))]}`);
  for (const { path, content } of files)
    await ctx.conn.writeFile(path, content, { ...briefly(ctx), root: true, mode: 0o644 });
  if (files.some(({ path }) => path.endsWith('.conf'))) await asRoot(ctx, 'systemctl daemon-reload');
}

/** Returns the files of a node's guard that are missing or outdated. */
export async function dueGuardFiles(ctx: HostContext, node: NodeArgs): Promise<GuardFile[]> {
  const output = await runCheck(ctx, guardsCommand([node]), 'inspect the service');
  return outdatedIn(output, [...dataFiles(node, await clusterData(ctx.clusterId)), ...guardFiles(node)]);
}

export const installGuard = (ctx: HostContext, node: NodeArgs): Promise<void> =>
  inTurn(ctx, async () => write(ctx, await dueGuardFiles(ctx, node)));

/** Returns the outdated files of those nodes of one host whose units have a guard. */
async function outdatedFiles(ctx: HostContext, nodes: NodeArgs[]): Promise<GuardFile[]> {
  const { stdout } = await ctx.conn.exec(guardsCommand(nodes), querying(ctx, 'inspect services'));
  const guarded = nodes.filter((node) => stdout.includes(guardPaths(node).dropIn));
  if (guarded.length === 0) return [];
  const data = await clusterData(ctx.clusterId);
  const scripts = guarded
    .flatMap((node) => guardFiles(node))
    .filter(({ path }) => isEarlierScript(stdout, path));
  return [
    ...scripts,
    ...outdatedIn(
      stdout,
      guarded.flatMap((node) => dataFiles(node, data)),
    ),
  ];
}

/** Brings the guards of one host up to date. Only for runs: it may reload systemd. Needs root only for a change. */
export const syncGuards = (ctx: HostContext, nodes: NodeArgs[]): Promise<void> =>
  inTurn(ctx, async () => write(ctx, await outdatedFiles(ctx, nodes)));

/** Replaces only the lists, which systemd does not read. `audited` wraps each write. */
export const syncGuardLists = (
  ctx: HostContext,
  nodes: NodeArgs[],
  audited: (list: GuardFile, write: () => Promise<void>) => Promise<void>,
): Promise<void> =>
  inTurn(ctx, async () => {
    const lists = nodes.map((node) => guardPaths(node).list);
    for (const file of await outdatedFiles(ctx, nodes))
      if (lists.includes(file.path)) await audited(file, () => write(ctx, [file]));
  });

/** Throws SERVICES-DATA-MISSING if the node's guard refuses to start it. */
export async function requireGuardPasses(ctx: HostContext, node: NodeArgs): Promise<void> {
  const { dropIn, script, override } = guardPaths(node);
  const command = shell`[ ! -e ${dropIn} ] || sh ${script} check data; true`;
  const seen = (await runCheck(ctx, command, 'check the data directories')).trim();
  if (!seen) return;
  throw new AppError('SERVICES-DATA-MISSING', {
    en: `${unitName(node)} on ${node.address} does not start ${node.alias}, because a directory that had data is missing, empty or unreadable.`,
    zh: `${node.address} 上的 ${unitName(node)} 拒绝启动 ${node.alias}：曾存有数据的目录已不存在、为空或无法读取。`,
    seen,
    remedy: {
      en: `Mount the disk or put the data back, then resume the run. To start without that data, run “touch ${override}” as root on the host, then resume.`,
      zh: `请挂载磁盘或放回数据，再继续执行任务。如需在缺少这些数据的情况下启动，请在主机上以 root 执行“touch ${override}”，再继续执行。`,
    },
  });
}
