import { shownCommand } from '@/lib/cluster/installations/launch/own-commands';
import { restartedError, stopProcess } from '@/lib/cluster/installations/launch/stop';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { serviceOf, stopService } from '@/lib/cluster/installations/process/compose';
import { awaitStopCommand, pollNodes, stopOf } from '@/lib/cluster/installations/process/node-progress';
import { collectEvidence } from '@/lib/cluster/installations/process/start-failure';
import { stillRunning } from '@/lib/cluster/installations/process/terminate';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ServerProcess } from '@/lib/core/commands/processes';
import { shell } from '@/lib/core/commands/quote';
import { hasMajority } from '@/lib/core/topology/majority';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { type StopArgs, stopStepType } from './args';
import { requireMajority } from './keep-majority';
import { withRoundSince } from './plan-time';
import { describeRepeatedGate, repeatGate } from './round-steps';
import { runningOf } from './running';
import { stopProcessPreflight } from './stop-preflight';
import { checkStopped, finishStop } from './stop-remnants';

/** A launcher may replace a crashing process before it is told to stop. More new processes mean a watchdog. */
const MAX_STOPS = 3;

async function stopContainer(ctx: HostContext, node: NodeArgs, process: ServerProcess): Promise<boolean> {
  const wait = stopOf(node, process.pid);
  if (!(await awaitStopCommand(ctx, wait, (patient) => stopService(patient, node, process)))) return false;
  const gone = async () =>
    (await runningOf(ctx, [node]))[0]?.process.pid === process.pid ? undefined : true;
  return (await pollNodes(ctx, wait, gone)) === true;
}

/** Skipped if the layout has no majority without these nodes, because the user has then confirmed the outage. */
async function keepMajority(ctx: ActionContext, together: StopArgs['majority']): Promise<void> {
  if (!together) return;
  const { controllers, nodes } = together;
  const leaving = nodes.map(({ alias }) => alias);
  const staying = controllers.filter(({ alias }) => !leaving.includes(alias));
  if (hasMajority(staying.length, controllers.length)) await requireMajority(ctx, controllers, leaving);
}

function stopAction(role: 'controller' | 'agent'): Action<StopArgs> {
  return {
    ...stopStepType(role),
    impact: 'disruptive',
    isRepeatable: true,
    withPlanTime: withRoundSince,
    effects: ({ node }) => ({ stops: [node.alias] }),
    preflight: (ctx, { node }) => stopProcessPreflight(ctx, node),
    describe: ({ node, round, commands }) => ({
      commands: [
        ...describeRepeatedGate(round),
        ...(serviceOf(node) ? [] : ['# record its launcher, user, environment and limits']),
        commands
          ? shownCommand(node, commands, 'stop')
          : shell`kill -s TERM <process of ${pathsOf(node).binary} with -mode ${node.role}, port ${node.port} and its home and config file>   # or systemctl, supervisorctl or docker stop`,
        '# wait until it is gone',
      ],
    }),
    check: (ctx, { node, round }) => checkStopped(ctx, [node], round),
    async awaitStop(ctx, { round, majority }) {
      await repeatGate(ctx, round);
      if (role === 'controller') await keepMajority(ctx, majority ?? round);
    },
    async apply(ctx, { node }) {
      const remote = await hostOf(ctx);
      const stop = serviceOf(node) ? stopContainer : stopProcess;
      for (let stops = 0; ; stops++) {
        const [running] = await runningOf(ctx, [node]);
        if (!running && stops > 0) break;
        if (running && stops === MAX_STOPS) throw restartedError(node, running.process.pid);
        if (running && !(await stop(remote, node, running.process))) {
          const { output } = await collectEvidence(remote, node);
          throw stillRunning(node, running.process.pid, output.slice(-1500));
        }
        await finishStop(ctx, [node]);
      }
      ctx.log({ en: `${node.alias} has stopped`, zh: `${node.alias} 已停止` });
    },
  };
}

/** Stops the controller of an installation and waits until it is gone. */
export const stopController = stopAction('controller');

/** Stops the agent of an installation and waits until it is gone. */
export const stopAgent = stopAction('agent');
