import { AddNodesArgs } from '@/lib/cluster/rollout/node-change-args';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { addNode } from '@/lib/protocols/dolphindb/membership';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { Action, ActionContext } from '@/lib/runs/action';
import { calledOn } from '@/lib/runs/log-words';
import { awaitEveryController } from './await-controllers';
import { hasRows, ifAsked, listedNodes, onLeaderAgain, saveRows } from './membership';

type NewNode = AddNodesArgs['nodes'][number];

const rowsOf = ({ nodes }: AddNodesArgs) => nodes.map(({ row }) => row);

async function areIn(session: DdbSession, args: AddNodesArgs): Promise<boolean> {
  const listed = await listedNodes(session, args.nodes);
  return listed.size === args.nodes.length && (await hasRows(session, { add: rowsOf(args), remove: [] }));
}

function callOf({ host, port, alias, role, computeGroup, zone }: NewNode): string {
  const tail = [computeGroup || zone ? `, "${computeGroup ?? ''}"` : '', zone ? `, "${zone}"` : ''].join('');
  return `addNode("${host}", ${port}, "${alias}", true, "${role}"${tail})`;
}

async function addMissing(ctx: ActionContext, session: DdbSession, args: AddNodesArgs, leader: string) {
  const listed = await listedNodes(session, args.nodes);
  for (const node of args.nodes.filter(({ alias }) => !listed.has(alias))) {
    await addNode(session, node);
    ctx.log(calledOn(callOf(node), leader));
  }
}

/** Adds data and compute nodes through the leader, initially stopped, and verifies that it lists them. */
export const addNodes: Action<AddNodesArgs> = {
  name: 'add-nodes',
  impact: 'disruptive',
  args: AddNodesArgs,
  effects: ({ nodes }) => ({ joins: nodes.map(({ alias }) => alias) }),
  describe: ({ nodes, settings }) => ({
    commands: [
      ...nodes.map((node) => shell`# on the leader, signed in: ${callOf(node)}`),
      ...(settings.add.length > 0 ? [shell`# saveClusterNodesConfigs with ${settings.add.join(' | ')}`] : []),
      '# verify that getClusterPerf(true) and getClusterNodesCfg() list each new node',
    ],
  }),
  async check(ctx, args) {
    if (args.settings.add.length > 0) return 'needed';
    const already = await ifAsked(ctx, () => onLeaderAgain(ctx, args, (session) => areIn(session, args)));
    return already ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await awaitEveryController(ctx, args);
    await onLeaderAgain(ctx, args, async (session, leader) => {
      await addMissing(ctx, session, args, leader.alias ?? leader.host);
      await saveRows(ctx, session, { add: rowsOf(args), remove: [], settings: args.settings });
      if (await areIn(session, args)) return;
      throw new AppError('SETUP-NOT-LISTED', {
        en: 'Some new nodes are missing from the leader controller’s node list.',
        zh: 'leader 的节点列表中缺少部分新节点。',
        remedy: {
          en: 'Resume the run. Deck skips the nodes that it has already added.',
          zh: '请继续执行，Deck 会跳过已添加的节点。',
        },
      });
    });
  },
};
