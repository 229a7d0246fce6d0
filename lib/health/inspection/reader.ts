import 'server-only';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { noteFault } from '@/lib/core/scheduler/faults';
import type { Text } from '@/lib/core/text';
import type { Clean } from '@/lib/monitoring/logs/clean';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import type { SourceResult } from './types';

export const CALL_MS = 10_000;
export const notRunning: Text = {
  en: 'The node is not running or does not respond.',
  zh: '节点未运行或无响应。',
};
const outOfTime: Text = { en: 'The inspection ran out of time.', zh: '巡检超时。' };

/** What all reads of one inspection share. */
export interface Round {
  clusterId: string;
  nodes: NodeArgs[];
  status: ClusterStatus | undefined;
  /** The nodes that are known to be out of service. */
  down: Set<string>;
  clean: Clean;
  account: Promise<DdbCredentials>;
  signal: AbortSignal;
}

/** Returns by the round's deadline, and never throws. */
export async function attempt<T>(
  { signal, clean }: Pick<Round, 'signal' | 'clean'>,
  source: string,
  read: () => Promise<T>,
): Promise<SourceResult<T>> {
  try {
    signal.throwIfAborted();
    return { source, value: await untilAborted(read(), signal) };
  } catch (error) {
    if (signal.aborted) return { source, why: outOfTime };
    noteFault(error);
    const { en, zh } = toAppError(error).text;
    return { source, why: { en: clean(en), zh: clean(zh) } };
  }
}

export type Ask = <T>(read: (session: DdbSession) => Promise<T>, source?: string) => Promise<SourceResult<T>>;

async function open({ clusterId, account, signal }: Round, node: NodeArgs): Promise<DdbSession> {
  if (node.role === 'agent') return openNode(node, CALL_MS);
  // One unconfirmed address must not hide the other nodes.
  const own = await account.catch((error: unknown) => {
    if (isAppError(error) && error.code === 'CLUSTER-ACCOUNT-ADDRESS')
      return consoleAccount(clusterId, [node]);
    throw error;
  });
  return openSignedIn(node, own, CALL_MS, { signal });
}

/** Reads a node over one session. A call that times out closes it, so the next read opens another. A failed login is not repeated. */
export async function visit<T>(round: Round, node: NodeArgs, work: (ask: Ask) => Promise<T>): Promise<T> {
  let opening: Promise<DdbSession> | undefined;
  const ask: Ask = async (read, source = node.alias) => {
    if (round.down.has(node.alias)) return { source, why: notRunning };
    return attempt(round, source, async () => {
      if (!opening || !(await opening).open) opening = open(round, node);
      return read(await opening);
    });
  };
  try {
    return await work(ask);
  } finally {
    opening?.then((session) => session.close(), noteFault);
  }
}
