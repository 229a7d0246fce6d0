import { inspectNode } from '@/lib/cluster/installations/process/node-watch';
import { processOf } from '@/lib/cluster/installations/process/processes';
import { collectEvidence, markOutputs, startError } from '@/lib/cluster/installations/process/start-failure';
import { hostOf } from '@/lib/cluster/installations/remote';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { AddAgentArgs } from '@/lib/cluster/rollout/node-change-args';
import { startPreflight } from '@/lib/cluster/rollout/start-preflight';
import { startCommand, startUnlessRunning } from '@/lib/cluster/rollout/start-process';
import { shell } from '@/lib/core/commands/quote';
import { addAgentToController } from '@/lib/protocols/dolphindb/membership';
import { clusterPerf, omitsAgents } from '@/lib/protocols/dolphindb/perf';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { calledOn } from '@/lib/runs/log-words';
import { awaitEveryController } from './await-controllers';
import { hasRows, ifAsked, listedNodes, onLeaderAgain, saveRows } from './membership';

/** How many times in a row a process must be missing before it counts as exited. */
const MISSES = 3;

const siteOf = ({ alias, address, port }: NodeArgs) => ({ alias, host: address, port });

async function isIn(ctx: ActionContext, args: AddAgentArgs): Promise<boolean> {
  return onLeaderAgain(ctx, args, async (session) => {
    const listed = (await listedNodes(session, [siteOf(args.node)])).get(args.node.alias);
    const isOnline = listed ? listed.online : omitsAgents(await clusterPerf(session));
    return isOnline && (await hasRows(session, { add: [args.row], remove: [] }));
  });
}

/** An agent that no controller knows listens but does not count as started, so a response has to be enough. */
async function startAndAnswer(ctx: HostContext, node: NodeArgs): Promise<void> {
  const before = await markOutputs(ctx, [node]);
  await startUnlessRunning(ctx, node, 'agent');
  let misses = 0;
  const observed = await poll(ctx, deadlineOf(ctx), async () => {
    const now = await inspectNode(ctx, node);
    misses = now.state === 'gone' ? misses + 1 : 0;
    return now.state === 'starting' || now.state === 'proven' || misses >= MISSES ? now : undefined;
  });
  if (observed && observed.state !== 'gone')
    return ctx.log({
      en: `${node.alias} responds on ${node.address}:${node.port}`,
      zh: `${node.alias} 已在 ${node.address}:${node.port} 应答`,
    });
  throw startError(node, observed ? 'gone' : 'silent', await collectEvidence(ctx, node, before));
}

async function takeIn(ctx: ActionContext, args: AddAgentArgs): Promise<void> {
  const site = siteOf(args.node);
  await onLeaderAgain(ctx, args, async (session, leader) => {
    if (!(await listedNodes(session, [site])).has(site.alias)) {
      await addAgentToController(session, site);
      const call = `addAgentToController("${site.host}", ${site.port}, "${site.alias}")`;
      ctx.log(calledOn(call, leader.alias ?? leader.host));
    }
    await saveRows(ctx, session, { add: [args.row], remove: [], settings: { add: [], remove: [] } });
  });
}

/** Starts a new host's agent and adds it through the leader while the cluster runs. */
export const addAgent: Action<AddAgentArgs> = {
  name: 'add-agent',
  impact: 'disruptive',
  args: AddAgentArgs,
  effects: ({ node }) => ({ starts: [node.alias] }),
  preflight: (ctx, { node }) => startPreflight(ctx, node),
  describe: ({ node, row }) => ({
    commands: [
      startCommand(node, 'agent'),
      shell`# on the leader, signed in: addAgentToController("${node.address}", ${node.port}, "${node.alias}")`,
      shell`# then, if the node list lacks the row ${row}, add the row with saveClusterNodes`,
      '# then getClusterPerf(true) until state = 1',
    ],
  }),
  async check(ctx, args) {
    const isListed = await ifAsked(ctx, () => isIn(ctx, args));
    return isListed && (await processOf(await hostOf(ctx), args.node)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const remote = await hostOf(ctx);
    const { node } = args;
    await awaitEveryController(ctx, args);
    await startAndAnswer(remote, node);
    await takeIn(ctx, args);
    const online = await poll(ctx, deadlineOf(ctx), async () => ((await isIn(ctx, args)) ? true : undefined));
    if (!online) throw startError(node, 'silent', await collectEvidence(remote, node));
    ctx.log({ en: `the leader controller sees ${node.alias} online`, zh: `leader 确认 ${node.alias} 在线` });
  },
};
