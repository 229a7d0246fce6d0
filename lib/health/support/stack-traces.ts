import 'server-only';
import { execWhole, preferringRoot } from '@/lib/cluster/installations/remote';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { nodesByAlias, type ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { changeLock } from '@/lib/core/access/change-lock';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { redactorFor } from '@/lib/monitoring/logs/redactor';
import { statusOf } from '@/lib/monitoring/status/status';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { pagesOf } from './contents';
import { knownSecrets, secretsOfProcess } from './known-secrets';
import type { TraceInput } from './schemas';
import { surveyNode } from './survey';
import { parseTrace, traceCommand } from './trace-command';
import { alreadyTraced, noProcess, traceError } from './trace-errors';
import { limits, type TextPage } from './types';

type Stored = { text: string; isCut: boolean };

const TIMEOUT_MS = (limits.traceSeconds + 15) * 1000;
const cut: Text = {
  en: 'The stack trace reached its time or size limit or ended early, so some threads may be missing.',
  zh: '堆栈采集达到时间或大小上限，或提前结束，可能缺少部分线程。',
};

/** The node being traced in each cluster. Pausing two at once could cost a quorum. */
const tracing = () => singleton('stack-tracing', () => new Map<string, ResolvedNode>());

async function capture(
  conn: HostConnection,
  node: ResolvedNode,
  secrets: string[],
  hangs: boolean,
): Promise<Stored> {
  const process = await surveyNode({ conn, signal: AbortSignal.timeout(TIMEOUT_MS) }, node);
  if (!process) throw noProcess(node);
  const options = { timeoutMs: TIMEOUT_MS, label: 'take a stack trace' };
  const { stdout } = await execWhole(preferringRoot(conn), traceCommand({ ...process, hangs }), options);
  const trace = parseTrace(stdout);
  // pstack and gstack print string arguments, which can hold any part of a script.
  const bare = trace.text.replace(/^(#\d+ [^"\n]*)".*"/gm, '$1"***"');
  const text = await redactorFor([...secrets, ...secretsOfProcess(process)])(bare);
  const error = traceError(node, process.pid, { ...trace, text });
  if (error) throw error;
  // gdb prints the first thread last.
  const endedEarly = /^Thread \d+ \(/m.test(text) && !/^Thread 1 \(/m.test(text);
  const isCut = endedEarly || trace.result === 'late' || Buffer.byteLength(stdout) >= limits.traceBytes;
  const heading = [
    `${node.alias}, ${node.address}, pid ${process.pid}, ${trace.tool}, ${new Date().toISOString()}`,
    ...(isCut ? [cut.en, cut.zh] : []),
    ...(trace.wasStopped ? ['A signal had already stopped this process. / 该进程此前已被信号暂停。'] : []),
  ];
  return { text: `${heading.join('\n')}\n\n${text}\n`, isCut };
}

/** Pauses a node's process, and stores the stacks of its threads. Throws STACK-*, CHANGE-LOCKED, NOT-FOUND and SSH errors. */
export async function takeStackTrace({ clusterId, alias }: TraceInput, actor: Actor): Promise<void> {
  // Change control protects a node that still serves. One that hangs has nothing to lose.
  const health = statusOf(clusterId)?.nodes.find((each) => each.alias === alias)?.health;
  const hangs = health === 'unresponsive' || health === 'starting';
  if (!hangs) await changeLock()?.beforeChange(clusterId);
  const { name } = await resolveCluster(clusterId);
  const [node] = (await nodesByAlias(clusterId, [alias])) as [ResolvedNode];
  const { secrets } = await knownSecrets(clusterId);
  const other = tracing().get(clusterId);
  if (other) throw alreadyTraced(other);
  tracing().set(clusterId, node);
  try {
    const record = {
      action: 'stack-trace.take',
      ...about('cluster', clusterId, name),
      details: { alias },
    } as const;
    const content = await onHost(node.hostId, (conn) => capture(conn, node, secrets, hangs)).catch(
      async (error: unknown) => {
        await writeAudit(db(), actor, {
          ...record,
          outcome: 'failed',
          details: { alias, code: toAppError(error).code },
        });
        throw error;
      },
    );
    await db().$transaction(async (tx) => {
      await tx.stackTrace.create({ data: { clusterId, alias, content } });
      await writeAudit(tx, actor, record);
    });
    const old = (await listTraces(clusterId))
      .filter((each) => each.alias === alias)
      .slice(limits.tracesPerNode);
    await db().stackTrace.deleteMany({ where: { id: { in: old.map(({ id }) => id) } } });
  } finally {
    tracing().delete(clusterId);
  }
}

export async function listTraces(clusterId: string): Promise<{ id: string; alias: string; at: number }[]> {
  const rows = await db().stackTrace.findMany({
    where: { clusterId },
    select: { id: true, alias: true, createdAt: true },
    orderBy: { createdAt: 'desc' },
  });
  return rows.map(({ id, alias, createdAt }) => ({ id, alias, at: createdAt.getTime() }));
}

/** Returns a stored trace, and why it is incomplete if it is. Throws NOT-FOUND. */
export async function traceText(clusterId: string, id: string): Promise<{ text: string; incomplete?: Text }> {
  const row = await db().stackTrace.findFirst({ where: { id, clusterId } });
  if (!row) throw new AppError('NOT-FOUND', { en: 'There is no such stack trace.', zh: '该堆栈不存在。' });
  const { text, isCut } = row.content as Stored;
  return { text, ...(isCut && { incomplete: cut }) };
}

export async function tracePage(query: {
  clusterId: string;
  traceId: string;
  page: number;
}): Promise<TextPage> {
  const pages = pagesOf((await traceText(query.clusterId, query.traceId)).text);
  return { text: pages[query.page] ?? '', pages: pages.length };
}
