import 'server-only';
import { launcherOf } from '@/lib/cluster/installations/launch/inspect';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import type { Launcher } from '@/lib/cluster/installations/launch/launcher';
import { proposeCommands } from '@/lib/cluster/installations/launch/own-commands';
import { inspectNode } from '@/lib/cluster/installations/launch/records';
import { launcherName, unknownLaunchers } from '@/lib/cluster/installations/launch/unknown-launchers';
import { jobsOf, keyOfJob, nameOfJob, watchdogsAmong } from '@/lib/cluster/installations/launch/watchdogs';
import { decisionFor, type LaunchCommands, type LaunchDecision } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { decisionsOf, type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { groupBy } from '@/lib/core/group-by';
import { type PublicError, publicError } from '@/lib/core/http/http';
import type { Text } from '@/lib/core/text';
import type { HostContext } from '@/lib/runs/action';
import { serviceNodes } from '../services/services';

/** Something that blocks a stop of the node until an administrator decides. */
export interface Question {
  key: string;
  text: Text;
  /** It is not the node's launcher, so commands do not answer it. */
  watchdog: boolean;
}

/** How one controller or agent runs now, and what was decided about it. */
export interface NodeLaunchView extends LaunchDecision {
  alias: string;
  hostId: string;
  address: string;
  /** Absent if the node is not running, or its host could not be inspected. */
  launcher?: Launcher['kind'];
  /** The name of its unit or supervisord program. */
  service?: string;
  /** See `launcherName`. */
  runsUnder?: string;
  questions: Question[];
  proposal?: LaunchCommands;
  error?: PublicError;
}

type Seen = Pick<NodeLaunchView, 'launcher' | 'service' | 'runsUnder' | 'questions' | 'proposal' | 'error'>;

async function inspect(ctx: HostContext, node: NodeArgs, hasCommands: boolean): Promise<Seen> {
  const found = await inspectNode(ctx, node);
  // A program that can start a stopped node with its own commands is usually its supervisor, and blocks nothing.
  const jobs = (await jobsOf(ctx, node, found)).filter(
    ({ schedule }) => found || !hasCommands || schedule !== '@process',
  );
  const watchdogs = watchdogsAmong(jobs).map((job): Question => {
    const name = nameOfJob(job);
    const text = { en: `${name} starts the node.`, zh: `${name} 会启动该节点。` };
    return { key: keyOfJob(job), text, watchdog: true };
  });
  if (!found) return { questions: watchdogs };
  const launcher = launcherOf(found);
  const proposal = await proposeCommands(ctx, found);
  return {
    launcher: launcher.kind,
    runsUnder: launcherName(found),
    ...(launcher.kind !== 'direct' && {
      service: launcher.kind === 'unit' ? launcher.unit : launcher.program,
    }),
    questions: [
      ...unknownLaunchers(found).map(({ key, text }) => ({ key, text, watchdog: false })),
      ...watchdogs,
    ],
    ...(proposal && { proposal }),
  };
}

/** Returns the controllers and agents that Deck starts and stops over SSH. */
export const launchedNodes = ({ installations }: Pick<ResolvedCluster, 'installations'>): NodeArgs[] =>
  serviceNodes({ installations: installations.filter((at) => !at.watchedOnly && !at.project) });

/** Inspects these nodes on all their hosts in parallel. The nodes of an unreachable host get an error. */
export async function inspectLaunches(clusterId: string, nodes: NodeArgs[]): Promise<NodeLaunchView[]> {
  const decisions = await decisionsOf(clusterId);
  const hosts = [...groupBy(nodes, ({ hostId }) => hostId)].map(async ([hostId, own]) => {
    const seen = await onHost(hostId, (conn) =>
      Promise.all(
        own.map((node) =>
          inspect(inspectionContext(clusterId, conn), node, 'commands' in decisionFor(decisions, node)),
        ),
      ),
    ).catch((error: unknown): Seen[] => {
      const failed = { questions: [], error: publicError(error) };
      return own.map(() => failed);
    });
    return own.map((node, at): NodeLaunchView => {
      const { alias, address } = node;
      return { alias, hostId, address, questions: [], ...decisionFor(decisions, node), ...seen[at] };
    });
  });
  return (await Promise.all(hosts)).flat();
}

/** Inspects how each controller and agent of a cluster is started. Changes nothing. */
export const launchView = async (clusterId: string): Promise<NodeLaunchView[]> =>
  inspectLaunches(clusterId, launchedNodes(await resolveCluster(clusterId)));
