import { ControllersArgs } from '@/lib/cluster/installations/args';
import { pollNodes, startOf } from '@/lib/cluster/installations/process/node-progress';
import { askControllers, ControllerGuard } from '@/lib/cluster/installations/sessions/controllers';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { Action } from '@/lib/runs/action';

function noLeader(view: LeaderView | undefined): AppError {
  const states = view?.controllers.map(
    ({ alias, host, port, reachable, error }) =>
      `${alias ?? ''} ${host}:${port}: ${reachable ? 'answers' : (error?.text.en ?? 'no answer')}`,
  );
  return new AppError('DEPLOY-NO-LEADER', {
    en: 'The controllers did not elect a leader in time.',
    zh: '控制节点未能在规定时间内选出 leader。',
    seen: states?.join('\n'),
    remedy: {
      en: 'Check that the controllers can reach each other’s ports and that their clocks are in sync, then resume.',
      zh: '请检查各控制节点之间端口是否互通、时钟是否一致，然后继续执行。',
    },
  });
}

/** Waits until all controllers respond and one of them is the leader. */
export const awaitLeader: Action<ControllersArgs> = {
  name: 'await-leader',
  impact: 'routine',
  args: ControllersArgs,
  describe: ({ controllers }) => ({
    commands: controllers.map(
      ({ address, port }) => shell`# ask ${address}:${port}: getClusterPerf(true), column isLeader`,
    ),
  }),
  async check(_ctx, { controllers }) {
    const view = await askControllers(controllers);
    return view.leader && view.controllers.every(({ reachable }) => reachable) ? 'done' : 'needed';
  },
  async apply(ctx, { controllers }) {
    const guard = new ControllerGuard(ctx, controllers);
    let last: LeaderView | undefined;
    const view = await pollNodes(ctx, startOf(...controllers), async () => {
      last = await askControllers(controllers);
      await guard.check(last);
      return last.leader && guard.complete(last) ? last : undefined;
    });
    if (!view?.leader) throw noLeader(last);
    ctx.log(`leader: ${view.leader.alias ?? ''} ${view.leader.host}:${view.leader.port}`);
  },
};
