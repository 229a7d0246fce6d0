// What the operations that change a database's definition share. Any data node can make such a change.
import 'server-only';
import { z } from 'zod';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { noDataNode } from '@/lib/cluster/time-partitions/read';
import { closeAfter } from '@/lib/core/async/closing';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { databaseRule } from '@/lib/core/input/patterns';
import { show } from '@/lib/core/show';
import { configValue } from '@/lib/protocols/dolphindb/dynamic-config';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import type { CallOptions, DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';

const ASK_MS = 20_000;
const REPLICATION = ['2.00.9'];

export const DatabasePath = z
  .string()
  .max(512)
  .regex(/^dfs:\/\/\P{Cc}+$/u, databaseRule);

/** Runs `work` in a new session on the first data node that responds. Throws the first node's error if none does. */
export async function onAnyNode<T>(
  { clusterId, signal }: { clusterId: string; signal?: AbortSignal },
  work: (session: DdbSession, options: CallOptions) => Promise<T>,
): Promise<T> {
  const nodes = dataHoldersOf(await resolveCluster(clusterId));
  const account = await consoleAccount(clusterId, nodes);
  let failure: unknown;
  for (const node of nodes) {
    const session = await openSignedIn(node, account, ASK_MS, { signal }).catch((error: unknown) => {
      // A rejected password is not tried again, because the account could be locked.
      if (!isDdbError(error, 'DDB-UNREACHABLE', 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-NOT-READY')) throw error;
      failure ??= error;
    });
    if (session) return closeAfter(session, () => work(session, { timeoutMs: ASK_MS, signal }));
  }
  throw failure ?? noDataNode();
}

/** What decides whether a database may be changed here. */
export interface Standing {
  exists: boolean;
  version: string;
  isSlave: boolean;
}

export async function standingOf(
  session: DdbSession,
  database: string,
  options: CallOptions,
): Promise<Standing> {
  const { number } = await version(session, options);
  const mode = hasArrived(number, REPLICATION)
    ? await configValue(session, 'clusterReplicationMode', options)
    : '';
  const exists = Boolean(scalar(await session.call('existsDatabase', [database], options)));
  return { exists, version: number, isSlave: mode.toLowerCase() === 'slave' };
}

/** Returns blockers only. */
export function standingFindings(database: string, { exists, isSlave }: Standing): Finding[] {
  if (!exists)
    return [
      finding.error('DATABASE-UNKNOWN', {
        en: `The database ${show(database)} does not exist.`,
        zh: `数据库 ${show(database)} 不存在。`,
        remedy: {
          en: 'Give the path of an existing database, such as dfs://market.',
          zh: '请填写现有数据库的路径，例如 dfs://market。',
          targets: ['field database'],
        },
      }),
    ];
  if (!isSlave) return [];
  return [
    finding.error('DATABASE-ON-SLAVE', {
      en: 'This cluster is a replication slave. A change made here could make it differ from its master.',
      zh: '本集群是异步复制的从集群，在此修改可能导致主从集群不一致。',
      seen: 'clusterReplicationMode=slave',
      remedy: {
        en: 'Make the change on the master cluster. DolphinDB replicates added and dropped partitions, but not retention policies.',
        zh: '请在主集群上操作。DolphinDB 会复制分区的添加和删除，但不会复制数据保留策略。',
      },
    }),
  ];
}
