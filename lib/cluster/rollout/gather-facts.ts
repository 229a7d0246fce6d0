import 'server-only';
import { onProvenLeader, strangerIn } from '@/lib/cluster/installations/sessions/leader';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { nodesOf } from '@/lib/core/topology/nodes';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { loneChunks, type Outage } from '@/lib/protocols/dolphindb/chunks';
import { restartInterval } from '@/lib/protocols/dolphindb/dynamic-config';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import type { ReviewContext } from '@/lib/runs/review-context';
import { FailedQueries } from './failed-queries';
import type { OperateFacts, OperateVerb } from './operate-facts';
import { otherClusterRefusal } from './refusals';
import { askNodesInstead, reviewReplicas } from './review-replicas';
import { nodeStatus } from './status-snapshot';

const askMs = 3000;

interface FactsInput {
  clusterId: string;
  spec: ClusterSpec;
  controllers: NodeArgs[];
  /** Their hosts are asked whether the nodes that the leader lists still run. */
  installations?: ResolvedInstallation[];
  operation: OperateVerb;
  /** Nodes of the operation; absent = all. */
  aliases?: string[] | undefined;
  together?: string[][];
  context?: ReviewContext | undefined;
  account: () => Promise<{ user: string; password: string }>;
}

/** A rolling restart stops one node or container at a time. One scan shows whether any of them has a last replica. */
async function chunkFacts(
  session: DdbSession,
  { clusterId, operation, aliases, spec, together = [] }: FactsInput,
  online: string[],
  failed: FailedQueries,
): Promise<Pick<OperateFacts, 'lone' | 'chunks'>> {
  const data = nodesOf(spec, 'datanode').map(({ alias }) => alias);
  const away = aliases ? data.filter((alias) => aliases.includes(alias)) : data;
  const asking = { clusterId, session, online, failed };
  if (operation !== 'rolling-restart') {
    const lone = await loneChunks(session, away, online).catch(async (error: unknown) => {
      const [count] = (await askNodesInstead(error, asking, [{ away, online }]))?.lone ?? [];
      return count ? { count, examples: [] } : undefined;
    });
    return lone ? { lone } : {};
  }
  const outages: Outage[] = [
    ...together
      .map((group) => ({ away: away.filter((alias) => group.includes(alias)), online }))
      .filter((outage) => outage.away.length > 1),
    ...(away.length > 0 ? [{ away, online, oneByOne: true }] : []),
  ];
  const { lone, ...state } = await reviewReplicas(asking, outages);
  return {
    ...state,
    ...(lone && { lone: lone.find(({ count }) => count > 0) ?? { count: 0, examples: [] } }),
  };
}

async function autoRestartLevel(session: DdbSession): Promise<'CRASH' | 'OFFLINE'> {
  const value = scalar(await session.call('getConfig', ['datanodeRestartLevel']));
  return String(value ?? '').toUpperCase() === 'OFFLINE' ? 'OFFLINE' : 'CRASH';
}

async function autoRestartFacts(session: DdbSession): Promise<Pick<OperateFacts, 'restart'>> {
  const seconds = await restartInterval(session);
  return seconds > 0 ? { restart: { seconds, level: await autoRestartLevel(session) } } : {};
}

const restartUnknown = { restartUnknown: true } as const;

async function dataFacts(
  input: FactsInput,
  view: LeaderView,
): Promise<
  Pick<OperateFacts, 'lone' | 'chunks' | 'restart' | 'restartUnknown' | 'unanswered' | 'cannotTell'>
> {
  if (!view.leader || input.operation === 'start' || !capabilitiesOf(input.spec).replicas) return {};
  const online = view.nodes.filter((row) => row.online && row.role === 'datanode').map(({ alias }) => alias);
  const options = { timeoutMs: askMs, electionMs: askMs };
  const failed = new FailedQueries();
  // Report whatever cannot be queried as unknown; the plan's own check queries it again.
  const found = await onProvenLeader(
    input.controllers,
    await input.account(),
    async (session) => {
      const chunks = await chunkFacts(session, input, online, failed).catch(failed.note);
      const restart = (await autoRestartFacts(session).catch(failed.note)) ?? restartUnknown;
      return { ...chunks, ...restart };
    },
    options,
  ).catch(failed.note);
  return { ...(found ?? restartUnknown), ...failed.facts() };
}

/**
 * Queries the cluster for what a plan needs: the leader, the nodes that are up, data with no other replica, and
 * whether nodes restart automatically. Never throws on network errors.
 */
export async function operateFacts(input: FactsInput): Promise<OperateFacts> {
  const { controllers } = input;
  const view = await nodeStatus(controllers, input.installations ?? [], input.context);
  const cutOff = controllers.flatMap(({ alias }, at) => (view.controllers[at]?.cutOff ? alias : []));
  const up = controllers.flatMap(({ alias }, at) => (view.controllers[at]?.reachable ? alias : []));
  const { leader } = view;
  const stranger = strangerIn(view);
  return {
    leader: leader
      ? (controllers.find(({ address, port }) => address === leader.host && port === leader.port)?.alias ??
        null)
      : null,
    ...(stranger && { stranger: otherClusterRefusal(stranger) }),
    controllersUp: up.filter((alias) => !cutOff.includes(alias)),
    ...(cutOff.length > 0 && { cutOff }),
    online: leader ? view.nodes.filter((row) => row.online).map(({ alias }) => alias) : [],
    ...(await dataFacts(input, view)),
  };
}
