import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClientCommand } from '../context';
import { layoutOf, type Node, nodesNamed } from './layout';
import { perform, verb } from './perform';

/** Nodes that serve nobody need no turns, and a rolling restart would wait for a cluster that lacks them. */
function shouldRoll(nodes: Node[], aliases: string[]): boolean {
  const chosen = nodes.filter(({ alias }) => aliases.length === 0 || aliases.includes(alias));
  const areDead = chosen.every(({ health }) => health === 'stopped' || health === 'unresponsive');
  return capabilitiesOf({ nodes }).rolling && !areDead;
}

/** Starts, stops or restarts the named nodes. Only a command without any name means the whole cluster. */
export const operate = (action: 'start' | 'stop' | 'restart'): ClientCommand =>
  verb(async (cluster, words, context) => {
    const aliases = [...new Set(words)];
    const { nodes } = await layoutOf(cluster, context);
    nodesNamed(cluster, { nodes }, aliases);
    const kind = action === 'restart' && shouldRoll(nodes, aliases) ? 'rolling-restart' : action;
    return perform(
      cluster,
      kind,
      aliases.length > 0 ? { aliases, startAgents: action !== 'stop' } : {},
      context,
    );
  });
