// A data or compute node runs as the agent that starts it, which need not be the agent that runs now.
import 'server-only';
import { isRole } from '@/lib/cluster/installations/process/process-scan';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { isLaunched } from '@/lib/core/topology/roles';
import { effectsOf } from '@/lib/runs/registry';
import type { AffectedNode } from './affected-nodes';
import type { NextContainer } from './containers/next-container';
import { type Launch, launchesOf } from './launcher';
import type { Sources } from './sources';

interface Launches {
  last: Launch;
  next: Launch;
  /** The user that the node runs as or last ran as, if it would start as another. */
  otherUser?: string | undefined;
}

async function ownLaunches(sources: Sources, node: NodeArgs, container?: NextContainer): Promise<Launches> {
  const read = async (): Promise<Launches> =>
    launchesOf(
      await hostOf(sources.ctx, node.hostId),
      node,
      await sources.processOf(node),
      await sources.scan(node),
      container,
    );
  return node.project ? read() : sources.once(`launches ${node.hostId} ${node.dir} ${node.alias}`, read);
}

async function agentUser(
  sources: Sources,
  { node, purpose, before = [] }: AffectedNode,
): Promise<string | undefined> {
  const running = (await sources.scan(node)).processes.find(isRole('agent'));
  const { agent } =
    sources.cluster.installations.find(({ hostId, dir }) => hostId === node.hostId && dir === node.dir) ?? {};
  if (!agent) return running?.user;
  // Where no start is planned, the next one may follow a reboot.
  const stays =
    purpose !== 'watch' &&
    purpose !== 'stop' &&
    !before.some((step) => effectsOf(step).stops.includes(agent.alias));
  return running && stays ? running.user : (await ownLaunches(sources, agent)).next.user;
}

/** Returns how a node last ran, and how it would start after the subject's steps. */
export async function nextLaunch(
  sources: Sources,
  subject: AffectedNode,
  container?: NextContainer,
): Promise<Launches> {
  const { node } = subject;
  const own = await ownLaunches(sources, node, container);
  if (node.project) return own;
  const next = isLaunched(node) ? own.next : { ...own.next, user: await agentUser(sources, subject) };
  const ranAs = (await sources.processOf(node))?.user ?? sources.recordOf(node)?.ran?.user ?? own.last.user;
  // A unit may give its user as a number, which cannot be compared with a name.
  const isOther = ranAs && next.user && ranAs !== next.user && !/^\d+$/.test(next.user);
  return { last: own.last, next, otherUser: isOther ? ranAs : undefined };
}
