import 'server-only';
import { z } from 'zod';
import { shownCommand } from '@/lib/cluster/installations/launch/own-commands';
import { LaunchDecision } from '@/lib/cluster/records/launch-decision';
import { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';

const SaveDecisionArgs = z.object({ node: NodeArgs, decision: LaunchDecision });
export type SaveDecisionArgs = z.infer<typeof SaveDecisionArgs>;

/** Stores how Deck stops and starts a controller or agent from now on. Runs nothing on the host. */
export const saveLaunchDecision: Action<SaveDecisionArgs, z.input<typeof SaveDecisionArgs>> = {
  name: 'save-launch-decision',
  impact: 'disruptive',
  args: SaveDecisionArgs,
  needs: ({ node, decision }) => (decision.commands?.root ? [{ hostId: node.hostId, root: true }] : []),
  describe: ({ node, decision: { commands, accepted } }) => ({
    commands: [
      ...(commands
        ? (['stop', 'start'] as const).map(
            (verb) => shell`# to ${verb} ${node.alias}: ${shownCommand(node, commands, verb)}`,
          )
        : [shell`# Deck stops and starts ${node.alias} itself`]),
      ...accepted.map((key) => shell`# does nothing when ${node.alias} stops: ${key}`),
    ],
  }),
  async apply(ctx, { node: { hostId, alias }, decision }) {
    const key = { clusterId: ctx.clusterId, hostId, alias };
    if (!decision.commands && decision.accepted.length === 0)
      await db().launchDecision.deleteMany({ where: key });
    else
      await db().launchDecision.upsert({
        where: { clusterId_hostId_alias: key },
        create: { ...key, decision },
        update: { decision },
      });
    ctx.log({ en: `${alias}: saved`, zh: `${alias}：已保存` });
  },
};
