import type { LedNodesArgs } from '@/lib/cluster/installations/args';
import { pollNodes } from '@/lib/cluster/installations/process/node-progress';
import { isRole } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import type { Running } from '@/lib/cluster/installations/process/running-nodes';
import { collectEvidence } from '@/lib/cluster/installations/process/start-failure';
import { stillRunning, terminate } from '@/lib/cluster/installations/process/terminate';
import { hostOf } from '@/lib/cluster/installations/remote';
import { askControllers, onLeaderInRun } from '@/lib/cluster/installations/sessions/controllers';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { toAppError } from '@/lib/core/errors/errors';
import { namesOf } from '@/lib/core/topology/nodes';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { stopNodes } from '@/lib/protocols/dolphindb/nodes';
import type { Action, ActionContext } from '@/lib/runs/action';
import { calledOn, errorLine } from '@/lib/runs/log-words';
import { StopNodesArgs } from './args';
import { withRoundSince } from './plan-time';
import { describeRepeatedGate, repeatGate } from './round-steps';
import { runningOf } from './running';
import { stopNodesPreflight } from './stop-preflight';
import { checkStopped, finishStop } from './stop-remnants';

/** How long the leader gets to stop the nodes before Deck stops the processes directly. */
const LEADER_MS = 30_000;

/** Requests the stop from the leader, and returns the nodes that it can stop. Deck stops the others directly, which is just as safe. */
async function askLeader(ctx: ActionContext, args: LedNodesArgs, running: Running[]): Promise<Running[]> {
  const view = await askControllers(args.controllers);
  if (!view.leader) {
    await ctx.confirmStop?.();
    return [];
  }
  const online = new Set(view.nodes.filter((row) => row.online).map(({ alias }) => alias));
  const aliases = running.map(({ node }) => node.alias);
  // Offline nodes are named too, or the leader would take their exit for a crash and restart them.
  return (await sendStopRequest(ctx, args, aliases))
    ? running.filter(({ node }) => online.has(node.alias))
    : [];
}

/** Retries once if the leader dies partway through the request. Polling the hosts shows the outcome. */
async function sendStopRequest(
  ctx: ActionContext,
  args: LedNodesArgs,
  aliases: string[],
  again = true,
): Promise<boolean> {
  // It can take half a minute to reach a busy leader. So the last check is repeated just before the request, but not
  // for a retry, because the first request may have arrived.
  let confirmed = again ? undefined : Promise.resolve();
  try {
    await onLeaderInRun(ctx, args.clusterId, args.controllers, async (session, leader) => {
      confirmed ??= ctx.confirmStop?.();
      await confirmed;
      await stopNodes(session, aliases);
      ctx.log(calledOn(`stopDataNode(${JSON.stringify(aliases)})`, leader.alias ?? leader.host));
    });
    return true;
  } catch (error) {
    ctx.signal.throwIfAborted();
    await (confirmed ?? ctx.confirmStop?.());
    ctx.log(errorLine(toAppError(error)), 'err');
    const lost = isDdbError(error, 'DDB-CLOSED', 'DDB-TIMEOUT', 'DDB-UNREACHABLE');
    return lost && again ? sendStopRequest(ctx, args, aliases, false) : false;
  }
}

const identity = ({ node, process }: Running) => `${node.hostId} ${process.pid} ${process.startedAt}`;

/** Waits for these processes to exit, ignoring any started to replace them. Returns those still running at `until`, or else once their flush has stalled. */
async function waitUntilGone(ctx: ActionContext, before: Running[], until?: number): Promise<Running[]> {
  const asked = new Set(before.map(identity));
  const nodes = before.map(({ node }) => node);
  let now: Running[] = [];
  const left = () => now.filter((each) => asked.has(identity(each)));
  const areGone = async (): Promise<true | undefined> => {
    now = await runningOf(ctx, nodes);
    ctx.progress(nodes.length - left().length, nodes.length, 'nodes');
    return left().length === 0 ? true : undefined;
  };
  if (until) await poll(ctx, until, areGone);
  else await pollNodes(ctx, { phase: 'stop', nodes: () => left().map(({ node }) => node) }, areGone);
  for (const { node, process } of now)
    if (left().length === 0)
      ctx.log(
        {
          en: `${node.alias} stopped but is running again as process ${process.pid}. It was restarted automatically (datanodeRestartInterval) or by another user`,
          zh: `${node.alias} 停止后又被启动（进程 ${process.pid}），可能是集群自动重启（datanodeRestartInterval），也可能是其他用户启动的`,
        },
        'err',
      );
  return left();
}

async function terminateAll(ctx: ActionContext, running: Running[]): Promise<void> {
  for (const { node, process } of running) {
    await terminate(await hostOf(ctx, node.hostId), [process]);
    ctx.log(calledOn(`${node.alias}: kill -s TERM ${process.pid}`, node.address));
  }
}

/**
 * Returns the aliases of those nodes without a process that the leader could start again (datanodeRestartInterval)
 * unless it is told of the stop. A round starts its nodes itself.
 */
async function nodesLeaderMayRestart(
  ctx: ActionContext,
  args: StopNodesArgs,
  down: NodeArgs[],
): Promise<string[]> {
  if (args.round || args.again || args.bySignal) return [];
  const withAgent = down.map(async (node) => {
    const processes = await processesOf(await hostOf(ctx, node.hostId), node);
    return processes.some(isRole('agent')) ? [node] : [];
  });
  const startable = (await Promise.all(withAgent)).flat();
  const view = startable.length > 0 ? await askControllers(args.controllers) : undefined;
  // After a move, the alias belongs to a node elsewhere.
  const isListed = ({ alias, address, port }: NodeArgs) =>
    view?.leader &&
    view.nodes.some((row) => row.alias === alias && row.host === address && row.port === port);
  return startable.filter(isListed).map(({ alias }) => alias);
}

/** Stops the data and compute nodes, through the leader where there is one, and waits until their processes are gone. */
export const stopNodesAction: Action<StopNodesArgs> = {
  name: 'stop-nodes',
  impact: 'disruptive',
  isRepeatable: true,
  args: StopNodesArgs,
  withPlanTime: withRoundSince,
  effects: ({ nodes }) => ({ stops: nodes.map(({ alias }) => alias) }),
  preflight: stopNodesPreflight,
  describe: ({ nodes, round }) => ({
    commands: [
      ...describeRepeatedGate(round),
      shell`# on the leader, signed in: stopDataNode(${JSON.stringify(nodes.map(({ alias }) => alias))}); without a leader: kill -s TERM`,
      '# wait until their processes are gone',
    ],
  }),
  async check(ctx, args) {
    if ((await checkStopped(ctx, args.nodes, args.round)) === 'needed') return 'needed';
    return (await nodesLeaderMayRestart(ctx, args, args.nodes)).length > 0 ? 'needed' : 'done';
  },
  awaitStop: (ctx, { round, again }) => repeatGate(ctx, again ? undefined : round),
  async apply(ctx, args) {
    const until = deadlineOf(ctx);
    let running = await runningOf(ctx, args.nodes);
    const down = args.nodes.filter((node) => !running.some((each) => each.node === node));
    const waiting = await nodesLeaderMayRestart(ctx, args, down);
    if (waiting.length > 0) {
      await sendStopRequest(ctx, args, waiting);
      running = await runningOf(ctx, args.nodes);
    }
    const asked = running.length > 0 && !args.bySignal ? await askLeader(ctx, args, running) : [];
    const slow =
      asked.length > 0 ? await waitUntilGone(ctx, asked, Math.min(until, performance.now() + LEADER_MS)) : [];
    const after = [...slow, ...running.filter((each) => !asked.includes(each))];
    await terminateAll(ctx, after);
    const [first] = await waitUntilGone(ctx, after);
    if (first) {
      const { output } = await collectEvidence(await hostOf(ctx, first.node.hostId), first.node);
      throw stillRunning(first.node, first.process.pid, output.slice(-1500));
    }
    await finishStop(ctx, args.nodes);
    ctx.log({ en: `${namesOf(args.nodes)}: stopped`, zh: `${namesOf(args.nodes, 'zh')}：已停止` });
  },
};
