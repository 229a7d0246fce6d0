import 'server-only';
import pMap from 'p-map';
import { requireFeature } from '@/lib/cluster/compatibility/check';
import { heldSessionIds } from '@/lib/cluster/installations/sessions/held';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodesByAlias } from '@/lib/cluster/records/resolve-nodes';
import { changeLock } from '@/lib/core/access/change-lock';
import { toAppError } from '@/lib/core/errors/errors';
import { type Clean, messageCleaner } from '@/lib/monitoring/logs/clean';
import { workingNodes } from '@/lib/monitoring/status/working-nodes';
import { failedWith } from '@/lib/platform/audit/failure';
import { type Actor, type AuditRecord, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { cancelJob, cancelQuery, closeSession, nodeActivity } from '@/lib/protocols/dolphindb/activity';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import { withoutSecrets } from '@/lib/workspace/query/clean-script';
import { noteStoppedOn, ownerOn, usersOnNode } from '@/lib/workspace/query/shell';
import { shapeOf } from '@/lib/workspace/workload/shape';
import { readActivity } from './read';
import type { Activity, BatchJob, RunningQuery, SlowQuery, StopActivityInput } from './types';

const ASK_MS = 5000;
const PARALLEL = 16;

async function ask(clusterId: string, alias: string, session: DdbSession, clean: Clean) {
  // Deck's own monitoring is not listed. A probe's session may begin or end meanwhile.
  const before = heldSessionIds(session.site);
  const all = await nodeActivity(session, ASK_MS);
  const held = [...before, ...heldSessionIds(session.site)];
  const ofUsers = (rows: typeof all.console) =>
    rows.filter(({ sessionId }) => !held.includes(String(sessionId)));
  const told = { ...all, console: ofUsers(all.console), sessions: ofUsers(all.sessions) };
  const users = await usersOnNode(clusterId, alias);
  return readActivity(alias, told, { now: Date.now(), clean, ownSession: session.id, users });
}

async function workOn(
  clusterId: string,
  node: NodeArgs,
  account: DdbCredentials,
  clean: Clean,
): Promise<Omit<Activity, 'now' | 'nodes'>> {
  try {
    return await onNode(node, account, ASK_MS, async (session) => ({
      ...(await ask(clusterId, node.alias, session, clean)),
      missed: [],
    }));
  } catch (error) {
    const missed = [{ node: node.alias, why: toAppError(error).text }];
    return { running: [], slow: [], slowMissed: [], jobs: [], scheduled: [], sessions: [], missed };
  }
}

/** An error can quote the query's values, so only the failure itself shows. */
const asShape = <Q extends RunningQuery | SlowQuery>(query: Q): Q => ({
  ...query,
  text: shapeOf(query.text),
  ...('error' in query && { error: query.error && '***' }),
});

/** Keeps the reason of a job's error, without the statement before it. */
const withReason = (job: BatchJob): BatchJob =>
  job.error ? { ...job, error: job.error.split(' => ').at(-1) } : job;

/** Leaves a user the text of only the scripts that they run through Deck. */
function ownScriptsOnly(work: Activity, clusterId: string, userId: string | undefined): Activity {
  const shown = <Q extends RunningQuery | SlowQuery>(query: Q): Q =>
    userId && ownerOn(clusterId, query.node, query.session) === userId ? query : asShape(query);
  return {
    ...work,
    running: work.running.map(shown),
    slow: work.slow.map(shown),
    jobs: work.jobs.map(withReason),
    scheduled: work.scheduled.map((job) => (job.last ? { ...job, last: withReason(job.last) } : job)),
  };
}

/**
 * Returns the work on a cluster's running nodes, with the longest query, newest job and largest session first.
 * Without `examples`, other people's queries have only their shapes. Throws NOT-FOUND and the errors of `consoleAccount`.
 */
export async function activityOf(
  clusterId: string,
  { examples, userId }: { examples: boolean; userId?: string },
): Promise<Activity> {
  // A scheduled job stays on its controller when another one becomes the leader.
  const asked = await workingNodes(clusterId, { withFollowers: true });
  const account = await consoleAccount(clusterId, asked);
  const clean = await messageCleaner(clusterId);
  const parts = await pMap(asked, (node) => workOn(clusterId, node, account, clean), {
    concurrency: PARALLEL,
  });
  const work: Activity = {
    now: Date.now(),
    nodes: asked.length,
    running: parts.flatMap(({ running }) => running).sort((a, b) => a.startedAt - b.startedAt),
    slow: parts.flatMap(({ slow }) => slow).sort((a, b) => b.tookMs - a.tookMs),
    slowMissed: parts.flatMap(({ slowMissed }) => slowMissed),
    jobs: parts.flatMap(({ jobs }) => jobs).sort((a, b) => b.receivedAt - a.receivedAt),
    scheduled: parts.flatMap(({ scheduled }) => scheduled),
    sessions: parts.flatMap(({ sessions }) => sessions).sort((a, b) => b.memoryBytes - a.memoryBytes),
    missed: parts.flatMap(({ missed }) => missed),
  };
  return examples ? work : ownScriptsOnly(work, clusterId, userId);
}

const endings = { query: cancelQuery, job: cancelJob, session: closeSession };
const verbs = { query: 'work.stop-query', job: 'work.stop-job', session: 'work.close-session' } as const;
const lists = { query: 'running', job: 'jobs', session: 'sessions' } as const;
const keptChars = 200;

/**
 * Cancels a query or job, or closes a session, on its node. The audit log records the owner and the outcome, even
 * on failure. Throws NOT-FOUND, the errors of `consoleAccount`, and the node's errors.
 */
export async function stopActivity(
  { clusterId, node: alias, kind, id }: StopActivityInput,
  actor: Actor,
): Promise<void> {
  await requireFeature(clusterId, 'endWork');
  const { name } = await resolveCluster(clusterId);
  const [node] = await nodesByAlias(clusterId, [alias]);
  const details: Record<string, string> = { node: alias, ...(kind === 'job' && { job: id }) };
  const record: AuditRecord = { action: verbs[kind], ...about('cluster', clusterId, name), details };
  try {
    // Stopping a runaway query or job is first aid, like starting a node.
    if (kind === 'session') await changeLock()?.beforeChange(clusterId);
    const account = await consoleAccount(clusterId, node ? [node] : []);
    const clean = await messageCleaner(clusterId);
    if (node)
      await onNode(node, account, ASK_MS, async (session) => {
        const item = (await ask(clusterId, alias, session, clean))[lists[kind]].find(
          (each) => each.id === id,
        );
        if (item) details.user = ('by' in item && item.by) || item.user;
        if (item && 'text' in item) details.query = withoutSecrets(item.text, String, keptChars);
        const ofDeck = item && ('session' in item ? item.session : kind === 'session' && id);
        if (ofDeck) noteStoppedOn({ clusterId, alias }, ofDeck, actor.userName);
        const end = (open: DdbSession): Promise<void> => endings[kind](open, id);
        // On a node without a free worker, the listing ends in a timeout.
        await (session.open ? end(session) : onNode(node, account, ASK_MS, end));
      });
  } catch (error) {
    await writeAudit(db(), actor, failedWith(record, error));
    throw error;
  }
  await writeAudit(db(), actor, record);
}
