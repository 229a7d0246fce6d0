import 'server-only';
import { heldSessionIds } from '@/lib/cluster/installations/sessions/held';
import { onProvenLeader, strangerIn } from '@/lib/cluster/installations/sessions/leader';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { versionOf } from '@/lib/cluster/installations/sessions/version';
import { onLeaderOf } from '@/lib/cluster/installations/sessions/with-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { FailedQueries } from '@/lib/cluster/rollout/failed-queries';
import { reviewReplicas } from '@/lib/cluster/rollout/review-replicas';
import { nodeStatus } from '@/lib/cluster/rollout/status-snapshot';
import { isAppError, messageAndRemedy } from '@/lib/core/errors/errors';
import { nodesOf, nodesOn } from '@/lib/core/topology/nodes';
import { capabilitiesOf, runsQueries } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { unfinishedJobs } from '@/lib/protocols/dolphindb/activity';
import type { Outage } from '@/lib/protocols/dolphindb/chunks';
import { restartInterval } from '@/lib/protocols/dolphindb/dynamic-config';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { scanningSessionId } from '@/lib/protocols/dolphindb/scans';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { streamingStatus } from '@/lib/protocols/dolphindb/streams';
import { records, scalar } from '@/lib/protocols/dolphindb/values';
import type { ReviewContext } from '@/lib/runs/review-context';
import type { NodeFacts, UpgradeFacts } from './facts';
import { type RollingFacts, rollingHosts } from './rolling';

const ASK_MS = 4000;

type Account = { user: string; password: string };
type ClusterPart = Pick<
  UpgradeFacts,
  | 'nodes'
  | 'leader'
  | 'stranger'
  | 'chunks'
  | 'jobs'
  | 'streams'
  | 'restartInterval'
  | 'unanswered'
  | 'cannotTell'
  | 'loneByHost'
>;

async function nodesNow(all: NodeArgs[], view: LeaderView, failed: FailedQueries): Promise<NodeFacts[]> {
  const online = new Set(view.nodes.filter((row) => row.online).map(({ alias }) => alias));
  for (const { alias = '', cutOff } of view.controllers) if (cutOff) online.delete(alias);
  return Promise.all(
    all.map(async (node): Promise<NodeFacts> => {
      const number = online.has(node.alias) ? await versionOf(node, ASK_MS).catch(failed.note) : undefined;
      return { alias: node.alias, online: online.has(node.alias), ...(number && { version: number }) };
    }),
  );
}

async function jobsOn(session: DdbSession, alias: string): Promise<{ node: string; what: string }[]> {
  const ofDeck = () => [...heldSessionIds(session.site), scanningSessionId(session.site)];
  const own = ofDeck();
  const console = records(await session.call('getConsoleJobs', [], { timeoutMs: ASK_MS }));
  own.push(...ofDeck());
  const batch = await unfinishedJobs(session, { timeoutMs: ASK_MS });
  const running = batch.filter((job) => job.startTime !== null);
  // This query itself runs as a job.
  const queries = console
    .filter((job) => !own.includes(String(job.sessionId)))
    .map((job) => String(job.desc ?? ''))
    .filter((desc) => !/^getConsoleJobs\b/.test(desc));
  const named = [...queries, ...running.map((job) => job.jobDesc)];
  return named.map((what) => ({ node: alias, what: String(what ?? '').slice(0, 200) }));
}

/** Counts the subscriptions that this node processes. A node without streaming has none. */
async function subscriptionsOn(session: DdbSession): Promise<number> {
  return (await streamingStatus(session, { timeoutMs: ASK_MS }))?.subscriptions.length ?? 0;
}

type Work = Pick<UpgradeFacts, 'jobs' | 'streams'>;

async function workOn(node: NodeArgs, account: Account, failed: FailedQueries): Promise<Work> {
  return onNode(node, account, ASK_MS, async (session) => {
    const jobs = await jobsOn(session, node.alias).catch(failed.note);
    const streams = session.open ? await subscriptionsOn(session).catch(failed.note) : undefined;
    return { ...(jobs && { jobs }), ...(streams !== undefined && { streams }) };
  });
}

/** Returns the running work on all online data and compute nodes; unknown if any of them does not report it. */
async function workOf(nodes: NodeArgs[], account: Account, failed: FailedQueries): Promise<Work> {
  const found = await Promise.all(nodes.map((node) => workOn(node, account, failed).catch(failed.note)));
  const jobs = found.every((work) => work?.jobs) ? found.flatMap((work) => work?.jobs ?? []) : undefined;
  const streams = found.every((work) => work?.streams !== undefined)
    ? found.reduce((sum, work) => sum + (work?.streams ?? 0), 0)
    : undefined;
  return { ...(jobs && { jobs }), ...(streams !== undefined && { streams }) };
}

/** Queries the running cluster for the facts that an upgrade depends on. Never throws on network errors. */
export async function gatherCluster(
  { id, installations, spec }: ResolvedCluster,
  context?: ReviewContext,
  isRolling = false,
): Promise<ClusterPart> {
  const controllers = controllersOf({ installations });
  const all = installations.flatMap(nodesIn);
  const view = await nodeStatus(controllers, installations, context);
  const failed = new FailedQueries();
  const nodes = await nodesNow(all, view, failed);
  const leader = view.leader?.alias ?? (view.leader ? `${view.leader.host}:${view.leader.port}` : null);
  const stranger = strangerIn(view);
  if (stranger) return { nodes, leader, stranger: messageAndRemedy(stranger) };
  if (!view.leader) return { nodes, leader };
  const signedIn = await consoleAccount(id, installations);
  const online = new Set(nodes.filter((node) => node.online).map(({ alias }) => alias));
  const led = all.filter((node) => runsQueries(node) && online.has(node.alias));
  const [asked, work] = await Promise.all([
    onProvenLeader(
      controllers,
      signedIn,
      async (session) => {
        const asking = { clusterId: id, session, online: [...online], failed };
        const survey = await reviewReplicas(asking, isRolling ? hostOutages(spec, nodes) : []).catch(
          failed.note,
        );
        const seconds =
          session.open && capabilitiesOf({ nodes: all }).controllers
            ? await restartInterval(session).catch(failed.note)
            : undefined;
        return {
          ...(survey?.chunks && { chunks: survey.chunks }),
          ...(survey?.lone && isRolling && { loneByHost: survey.lone }),
          ...(seconds && { restartInterval: seconds }),
        };
      },
      { timeoutMs: ASK_MS, electionMs: ASK_MS },
    ).catch(failed.note),
    workOf(led, signedIn, failed),
  ]);
  return { nodes, leader, ...asked, ...work, ...failed.facts() };
}

const aliasesOn = (spec: ClusterSpec, host: string) =>
  nodesOn(spec, host)
    .filter(({ role }) => role === 'datanode')
    .map(({ alias }) => alias);

/** Returns one outage for each host that has data nodes. */
function hostOutages(spec: ClusterSpec, nodes: NodeFacts[]): Outage[] {
  const online = nodesOf(spec, 'datanode')
    .map(({ alias }) => alias)
    .filter((alias) => nodes.some((node) => node.alias === alias && node.online));
  const holders = rollingHosts(spec).filter(({ dataNodes }) => dataNodes > 0);
  return holders.map(({ host }) => ({ away: aliasesOn(spec, host), online }));
}

async function factorOf(session: DdbSession): Promise<number | undefined> {
  const text = scalar(await session.run('getConfig("dfsReplicationFactor")', { timeoutMs: ASK_MS }));
  const factor = Number(text);
  return Number.isInteger(factor) && factor > 0 ? factor : undefined;
}

function reasonOf(error: unknown): string {
  if (isAppError(error)) return [error.message, error.detail.seen].filter(Boolean).join('\n');
  return error instanceof Error ? error.message : String(error);
}

/** Adds the replication factor to what is known of each host. Never throws on network errors. */
export async function gatherRolling(
  cluster: ResolvedCluster,
  { loneByHost }: ClusterPart,
): Promise<RollingFacts> {
  const all = rollingHosts(cluster.spec);
  const holders = all.filter(({ dataNodes }) => dataNodes > 0);
  const hosts = loneByHost
    ? all.map((each) => ({ ...each, lone: loneByHost[holders.indexOf(each)] ?? { count: 0, examples: [] } }))
    : all;
  return onLeaderOf(cluster, ASK_MS, factorOf).then(
    (replicationFactor) => ({ hosts, ...(replicationFactor !== undefined && { replicationFactor }) }),
    (error: unknown) => ({ hosts, failure: reasonOf(error) }),
  );
}
