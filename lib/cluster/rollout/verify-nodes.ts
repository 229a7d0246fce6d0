import { VerifyNodesArgs } from '@/lib/cluster/installations/args';
import { logOf } from '@/lib/cluster/installations/paths';
import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { inspectNode } from '@/lib/cluster/installations/process/node-watch';
import { collectEvidence, startError } from '@/lib/cluster/installations/process/start-failure';
import { hostAction } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { isLaunched } from '@/lib/core/topology/roles';
import type { HostContext } from '@/lib/runs/action';
import { awaitScripts } from './await-scripts';
import { awaitServing } from './await-serving';

/** For a node whose start-up scripts have loaded. */
const ANSWER_MS = 170_000;
/** With `logLevel=WARNING` there is no start marker, so a node that is online and responds at this age counts as started. */
const UNMARKED_MS = 20_000;

async function prove(ctx: HostContext, node: NodeArgs): Promise<void> {
  const scripts = await awaitScripts(ctx, node);
  let isGone = false;
  const proven = await pollNodes(ctx, { ...startOf(node), withinMs: ANSWER_MS }, async () => {
    const last = await inspectNode(ctx, node);
    isGone = last.state === 'gone';
    // The scripts' search knows the node's own time zone, so it may find a marker that this one misses.
    if (scripts === 'loaded' && last.state === 'starting') return { ...last, marked: true };
    if (last.state === 'starting' && last.process.ageMs > UNMARKED_MS) return { ...last, marked: false };
    return last.state === 'proven' ? last : undefined;
  });
  if (!proven) throw startError(node, isGone ? 'gone' : 'silent', await collectEvidence(ctx, node));
  // No leader reports on a node that Deck starts itself. It may respond while it still recovers its data, so wait for
  // that.
  if (!proven.marked && isLaunched(node)) await awaitServing(ctx, node);
  const { pid } = proven.process;
  ctx.log({
    en: `${node.alias} is running as process ${pid} and responds on port ${node.port}${proven.marked ? '. Its log shows that start-up is complete' : ''}`,
    zh: `${node.alias}：进程 ${pid}，端口 ${node.port} 已应答${proven.marked ? '，日志中有启动标记' : ''}`,
  });
}

/**
 * Verifies on one host what the leader reported: this installation's process, the port and the start marker.
 * Changes nothing, so it always runs.
 */
export const verifyNodes = hostAction<VerifyNodesArgs>({
  name: 'prove-nodes',
  impact: 'routine',
  args: VerifyNodesArgs,
  effects: ({ nodes }) => ({ awaits: nodes.map(({ alias }) => alias) }),
  describe: ({ nodes }) => ({
    commands: nodes.map(
      (node) =>
        shell`grep 'Job scheduler initialization completed' ${logOf(node)}   # and port ${node.port} answers`,
    ),
  }),
  async apply(ctx, { nodes }) {
    let done = 0;
    for (const node of nodes) {
      await prove(ctx, node);
      done += 1;
      ctx.progress(done, nodes.length, 'nodes');
    }
  },
});
