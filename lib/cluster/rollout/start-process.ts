import { NodeStepArgs } from '@/lib/cluster/installations/args';
import { portTaken } from '@/lib/cluster/installations/host-facts';
import { shownCommand } from '@/lib/cluster/installations/launch/own-commands';
import { watchOwnOutput } from '@/lib/cluster/installations/launch/own-output';
import { remnantsOn } from '@/lib/cluster/installations/launch/remnants';
import {
  type ConfirmStart,
  defaultStartCommand,
  startProcess,
} from '@/lib/cluster/installations/launch/start';
import { logOf } from '@/lib/cluster/installations/paths';
import { serviceOf, startService, upCommand } from '@/lib/cluster/installations/process/compose';
import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { inspectNode } from '@/lib/cluster/installations/process/node-watch';
import { portOwners, processOf } from '@/lib/cluster/installations/process/processes';
import { allRestarted } from '@/lib/cluster/installations/process/restart-check';
import {
  type Before,
  collectEvidence,
  markOutputs,
  startError,
  startedAsOther,
} from '@/lib/cluster/installations/process/start-failure';
import { unitName, unitPath } from '@/lib/cluster/installations/process/systemd-unit';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { Action, HostContext } from '@/lib/runs/action';
import { withSince } from './plan-time';
import { startPreflight } from './start-preflight';

type Managed = 'controller' | 'agent';

const withManagedRole = (node: NodeArgs, role: Managed): NodeArgs =>
  role === 'controller' && holdsMetadata(node) ? node : { ...node, role };

/** Consecutive polls in which a process must be missing before it counts as exited. */
const MISSES = 3;

/** Returns the default start command of a controller or agent, used when there is no unit and no recorded launch. */
export function startCommand(node: NodeArgs, role: Managed): string {
  const service = serviceOf(node);
  return service ? upCommand(node, service) : defaultStartCommand(withManagedRole(node, role));
}

/** Starts a controller or agent unless it is running. Throws DEPLOY-PORT-TAKEN if another process has its port. */
export async function startUnlessRunning(
  ctx: HostContext,
  node: NodeArgs,
  role: Managed,
): Promise<ConfirmStart | undefined> {
  const running = await processOf(ctx, withManagedRole(node, role));
  if (running) {
    ctx.log({
      en: `${node.alias} is already running as process ${running.pid}, so Deck only waits for it to be ready`,
      zh: `${node.alias} 已在运行（进程 ${running.pid}），正在等待就绪`,
    });
    return undefined;
  }
  const [owner] = await portOwners(ctx, [node.port]);
  if (owner) {
    const [remnant] = await remnantsOn(ctx, [node]);
    throw remnant?.unit && remnant.process ? startedAsOther(remnant) : await portTaken(node, owner);
  }
  const service = serviceOf(node);
  if (!service) return startProcess(ctx, node);
  await startService(ctx, node, service);
  return undefined;
}

/** Returns the node's pid once it responds. */
async function waitUntilProven(
  ctx: HostContext,
  node: NodeArgs,
  before: Before,
  ownOutput: () => Promise<string>,
): Promise<number> {
  let misses = 0;
  const outcome = await pollNodes(ctx, startOf(node), async () => {
    const observed = await inspectNode(ctx, node);
    misses = observed.state === 'gone' ? misses + 1 : 0;
    return observed.state === 'proven' || misses >= MISSES ? observed : undefined;
  });
  if (outcome?.state === 'proven') {
    const { pid } = outcome.process;
    ctx.log({
      en: `${node.alias} is running as process ${pid} and responds on port ${node.port}. ${outcome.marked ? 'Its log shows that start-up is complete' : 'Its log has no start-up message, but the port has been responding steadily'}`,
      zh: `${node.alias}：进程 ${pid}，端口 ${node.port} 已应答，${outcome.marked ? '日志中有启动标记' : '日志中无启动标记，但已持续应答'}`,
    });
    return pid;
  }
  const evidence = await collectEvidence(ctx, node, before);
  const output = [evidence.output, await ownOutput()].filter(Boolean).join('\n');
  throw startError(node, outcome ? 'gone' : 'silent', { ...evidence, output });
}

function startAction(role: Managed): Action<NodeStepArgs> {
  return {
    name: `start-${role}`,
    impact: 'routine',
    args: NodeStepArgs,
    withPlanTime: withSince,
    effects: ({ node }) => ({ starts: [node.alias] }),
    preflight: (ctx, { node }) => startPreflight(ctx, node),
    describe({ node, commands }) {
      const wait = shell`# wait until ${node.alias} answers on port ${node.port}; log: ${logOf(node)}`;
      if (commands) return { commands: [shownCommand(node, commands, 'start'), wait] };
      const unit = unitName(node);
      return {
        commands: [
          ...(serviceOf(node) ? [] : [shell`[ ! -f ${unitPath(unit)} ] || exec systemctl start ${unit}`]),
          startCommand(node, role),
          ...(serviceOf(node)
            ? []
            : [
                '# if the node was started outside Deck, reuse its launcher, user, command line, environment and limits',
              ]),
          wait,
        ],
      };
    },
    async check(ctx, { node, since }) {
      const { state } = await inspectNode(await hostOf(ctx), node, { stateOnly: true });
      return state === 'proven' && (await allRestarted(ctx, [node], since)) ? 'done' : 'needed';
    },
    async apply(ctx, { node }) {
      const remote = await hostOf(ctx);
      const before = await markOutputs(remote, [node]);
      const ownOutput = await watchOwnOutput(remote, node);
      const confirm = await startUnlessRunning(remote, node, role);
      const pid = await waitUntilProven(remote, node, before, ownOutput);
      await confirm?.(pid);
    },
  };
}

/** Starts the controller of an installation the way it last ran, and verifies it. */
export const startController = startAction('controller');

/** Starts the agent of an installation the way it last ran, and verifies it. */
export const startAgent = startAction('agent');
