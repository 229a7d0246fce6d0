// The sessions of one round, and what their errors mean.
import 'server-only';
import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { everyHeld } from '@/lib/cluster/installations/sessions/held';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { saysNothing } from '@/lib/safety/data-check/read-tables';

const AT_ONCE = { concurrency: 8 };
const CONNECT_MS = 5000;
const RETRY_MS = 1500;
const PASSING =
  /ChunkInTransaction|S00002|Controller(NotReady|NotAvail)|DataNodeNotReady|cancell?ed|Syntax Error|too many (jobs|tasks)/i;

export interface Reader {
  alias: string;
  session: DdbSession;
}

export interface NodeError {
  alias: string;
  error: AppError;
}

/** A busy server, an election, a limited account or a reply that Deck cannot read says nothing about the data. */
export const isFailure = (error: AppError): boolean =>
  ['DDB-ERROR', 'DDB-NOT-READY'].includes(error.code) &&
  !cannotTellOf(error) &&
  !saysNothing(error) &&
  !PASSING.test(error.detail.seen ?? '');

/** Needs at least one reader. A timeout closes a session. */
export const anySession = (readers: Reader[]): DdbSession =>
  ((readers.find(({ session }) => session.open) ?? readers[0]) as Reader).session;

export const beforeRetry = (): Promise<void> => sleep(RETRY_MS);

/** Does work for each node, and returns the errors. */
export async function onEach<N extends { alias: string }>(
  nodes: N[],
  work: (node: N) => Promise<unknown>,
): Promise<NodeError[]> {
  const attempt = async (node: N): Promise<NodeError[]> => {
    try {
      await work(node);
      return [];
    } catch (error) {
      if (!isAppError(error)) throw error;
      return [{ alias: node.alias, error }];
    }
  };
  return (await pMap(nodes, attempt, { ...AT_ONCE, stopOnError: false })).flat();
}

/** Signs in to every data node each time, as a client would. */
export async function withReaders<T>(
  cluster: ResolvedCluster,
  use: (readers: Reader[], absent: NodeError[]) => Promise<T>,
): Promise<T> {
  const nodes = dataHoldersOf(cluster);
  const account = await consoleAccount(cluster.id, nodes);
  const readers: Reader[] = [];
  const open = async (node: NodeArgs): Promise<void> => {
    const session = await openSignedIn(node, account, CONNECT_MS, { unshared: true });
    everyHeld().add(session);
    readers.push({ alias: node.alias, session });
  };
  try {
    // One first, so that a wrong password is tried once.
    const absent = await onEach(nodes.slice(0, 1), open);
    absent.push(...(await onEach(nodes.slice(1), open)));
    return await use(readers, absent);
  } finally {
    for (const { session } of readers) {
      session.close();
      everyHeld().delete(session);
    }
  }
}
