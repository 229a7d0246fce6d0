import { reachedFrom } from '@/lib/cluster/installations/reached-from';
import { askSettled } from '@/lib/cluster/installations/sessions/leader';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { isAccepted } from '@/lib/core/findings/consent';
import { hasMajority } from '@/lib/core/topology/majority';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { acceptedFor } from '@/lib/runs/accepted';
import type { ActionContext } from '@/lib/runs/action';
import { blockerError, majorityRefusal } from './refusals';

/** By the alias of a controller, whether its host can connect to each controller on another host. */
type Links = Map<string, Map<string, boolean>>;

async function testLinks(ctx: ActionContext, from: NodeArgs[], controllers: NodeArgs[]): Promise<Links> {
  const found = await Promise.all(
    from.map(({ hostId }) => {
      const others = controllers.filter((other) => other.hostId !== hostId);
      return others.length > 0
        ? reachedFrom(ctx.connect(hostId), others, ctx.signal)
        : new Map<string, boolean>();
    }),
  );
  // A firewall may let only DolphinDB connect, so failures count only beside a success.
  const works = found.some((reached) => [...reached.values()].includes(true));
  return new Map(works ? from.map(({ alias }, at) => [alias, found[at] ?? new Map()]) : []);
}

function largestGroup(members: NodeArgs[], links: Links): NodeArgs[] {
  const reaches = (a: NodeArgs, b: NodeArgs): boolean => links.get(a.alias)?.get(b.alias) !== false;
  const groups = members.map((one) => members.filter((other) => reaches(one, other) && reaches(other, one)));
  return groups.sort((a, b) => b.length - a.length)[0] ?? [];
}

/** Counts the controllers that do not reply, but that the user has agreed to rely on. */
async function acceptedAsSilent(
  { runId }: ActionContext,
  nodes: NodeArgs[],
  view: LeaderView,
): Promise<number> {
  const silent = nodes.filter((node) =>
    view.controllers.some(({ alias, error }) => alias === node.alias && isDdbError(error, 'DDB-TIMEOUT')),
  );
  const accepted = silent.length > 0 ? await acceptedFor(runId) : [];
  return silent.filter(({ alias }) => isAccepted({ rule: 'OPERATE-SILENT', covers: [alias] }, accepted))
    .length;
}

/**
 * Throws OPERATE-MAJORITY if the controllers in contact have a majority now, but not without the `leaving` nodes.
 * Their hosts test the connections too, because the leader notices a cut only after several heartbeats.
 */
export async function requireMajority(
  ctx: ActionContext,
  controllers: NodeArgs[],
  leaving: string[],
): Promise<void> {
  const leaves = ({ alias }: NodeArgs): boolean => leaving.includes(alias);
  const total = controllers.length;
  if (total < 2 || !controllers.some(leaves)) return;
  const view = await askSettled(controllers);
  const responding = controllers.filter((_, at) => view.controllers[at]?.reachable);
  const links = await testLinks(ctx, responding, controllers);
  const members = controllers.filter(({ alias }, at) => {
    const { reachable, cutOff, error } = view.controllers[at] ?? {};
    // During an election the controllers' reports are unreliable, so the tested connections decide.
    if (reachable) return !cutOff || (!view.leader && links.size > 0);
    const isListed =
      alias === view.hiddenLeader || view.nodes.some((row) => row.alias === alias && row.online);
    // A frozen process still accepts connections, so a controller that timed out does not count.
    return isListed && !isDdbError(error, 'DDB-TIMEOUT') && [...links.values()].some((to) => to.get(alias));
  });
  const now = largestGroup(members, links);
  if (!now.some(leaves) || !(view.leader || hasMajority(now.length, total))) return;
  const left = largestGroup(
    members.filter((node) => !leaves(node)),
    links,
  );
  if (hasMajority(left.length, total)) return;
  const staying = controllers.filter((node) => !leaves(node));
  if (hasMajority(left.length + (await acceptedAsSilent(ctx, staying, view)), total)) return;
  const cutOff = responding.flatMap((node) => (leaves(node) || left.includes(node) ? [] : node.alias));
  throw blockerError(majorityRefusal(now.filter(leaves), left.length, total, cutOff));
}
