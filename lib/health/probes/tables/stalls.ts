// A node whose workers are all taken still sends heartbeats and answers urgent calls, but serves no client.
import 'server-only';
import type { AlertKind } from '@/lib/alerts/checks/list';
import { storedRow } from '@/lib/cluster/compatibility/check';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter } from '@/lib/core/async/closing';
import { sharesWebWorker } from '@/lib/core/dolphindb/readers';
import { isAppError } from '@/lib/core/errors/errors';
import { joinTexts, type Text } from '@/lib/core/text';
import type { ProbeProblem } from '@/lib/monitoring/probes/results';
import { EXPIRED, within } from '@/lib/protocols/dolphindb/deadline';
import { DdbError, isDdbError } from '@/lib/protocols/dolphindb/errors';
import { withFixedLimits } from '@/lib/protocols/dolphindb/overdue';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { PROBE_CALL } from '@/lib/protocols/dolphindb/table-probes';
import { onEach } from './readers';

/** How long the first query may take before Deck tests the node. */
const FIRST_MS = 10_000;
/** The limits of each test's query and urgent calls. */
const QUERY_MS = 15_000;
const URGENT_MS = 5000;
const TESTS = 2;

const stallText = (alias: string): Text => ({
  en: `${alias} answers urgent calls, but Deck’s queries there do not return.`,
  zh: `${alias} 能应答紧急调用，但 Deck 在其上的查询没有返回。`,
});

export const stallProblem = (alias: string): ProbeProblem<AlertKind> => ({
  rule: 'queries-stalled',
  subject: alias,
  message: stallText(alias),
  seen: '',
});

/** A single web worker is taken by any long query of a web client, so a stall then says little about the node. */
export async function judgeStalls(clusterId: string, problems: ProbeProblem[]): Promise<ProbeProblem[]> {
  const isStall = ({ rule }: ProbeProblem): boolean => rule === 'queries-stalled';
  if (!problems.some(isStall) || !sharesWebWorker((await storedRow(clusterId))?.readers?.at(-1)))
    return problems;
  const note = {
    en: 'They share its single web worker, so other clients may not be affected.',
    zh: '这些查询共用该节点唯一的 Web 工作线程，其他客户端可能不受影响。',
  };
  return problems.map((each) =>
    isStall(each) ? { ...each, message: joinTexts(each.message, note), severity: 'warning' } : each,
  );
}

/** Returns whether the smallest query keeps timing out, between urgent calls that are answered in time. */
async function isStalled(node: NodeArgs): Promise<boolean> {
  const open = (): Promise<DdbSession> => openNode(node, URGENT_MS, { unshared: true });
  const timesOut = (session: DdbSession): Promise<boolean> =>
    session.run('1', { timeoutMs: QUERY_MS }).then(
      () => false,
      (error: unknown) => isDdbError(error, 'DDB-TIMEOUT'),
    );
  try {
    for (let test = 0; test < TESTS; test++) if (!(await closeAfter(await open(), timesOut))) return false;
    (await open()).close();
    return true;
  } catch (error) {
    // The node or Deck's link is slow as a whole, which the poller judges.
    if (isAppError(error)) return false;
    throw error;
  }
}

/** Runs a node's first query of a round. If the node returns no query, it calls `onStall` and throws DDB-TIMEOUT. */
export async function unlessStalled<T>(
  node: NodeArgs,
  query: (signal: AbortSignal) => Promise<T>,
  onStall: () => void,
): Promise<T> {
  const stop = new AbortController();
  const answer = query(stop.signal);
  const reply = new Promise<void>((resolve) => {
    answer.then(
      () => resolve(),
      (error: unknown) => isDdbError(error, 'DDB-TIMEOUT') || resolve(),
    );
  });
  const isOverdue = async (ms: number): Promise<boolean> => (await within(reply, ms)) === EXPIRED;
  const test = (): Promise<boolean> => withFixedLimits(() => isStalled(node));
  if (!((await isOverdue(FIRST_MS)) && (await test()) && (await isOverdue(0)))) return answer;
  stop.abort();
  onStall();
  throw new DdbError('DDB-TIMEOUT', stallText(node.alias));
}

/** Tests nodes that have no tables of their own. Their other errors are left to the poller. */
export async function probeStalls(nodes: NodeArgs[]): Promise<ProbeProblem<AlertKind>[]> {
  const problems: ProbeProblem<AlertKind>[] = [];
  await onEach(nodes, async (node) => {
    const session = await openNode(node, URGENT_MS, { unshared: true });
    const onStall = (): void => void problems.push(stallProblem(node.alias));
    await closeAfter(session, () =>
      unlessStalled(node, (signal) => session.run('1', { ...PROBE_CALL, signal }), onStall),
    );
  });
  return problems;
}
