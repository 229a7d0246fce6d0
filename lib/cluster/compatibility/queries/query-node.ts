import { isAppError } from '@/lib/core/errors/errors';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { capabilityOf } from '@/lib/protocols/dolphindb/capabilities';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { functionsIn, wordsIn } from '@/lib/protocols/dolphindb/reply-shape';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { chunkQueries } from './chunk-queries';
import { type Mask, maskVersion } from './mask';
import { nodeQueries } from './node-queries';
import { Implausible, LIMIT, type Query, type Samples } from './query';
import { describeReply, faultOf, isGarbled } from './replies';
import type { MaskedError, QueryResult, QueryRole, RoleResult, SkipReason } from './result';
import { type Exchange, ScanAllowance, Skipped, watched } from './watched-session';

/** The most chunks of a cluster on which heavy queries run. */
const SMALL_CLUSTER = 10_000;
const UNREADABLE = 'UNREADABLE';

/** Masking waits for the end of the round, when the cluster's names are known. */
export type Unmasked<T> = (mask: Mask) => T;

export function maskedError(error: unknown, mask: Mask, used: string[] = []): MaskedError {
  if (isAppError(error))
    return { code: error.code, text: mask.text(error.detail.seen ?? error.message, used) };
  if (error instanceof Implausible) return { code: UNREADABLE, text: error.message };
  return { code: UNREADABLE, text: mask.text(error instanceof Error ? error.message : '') };
}

interface Verdict extends Pick<QueryResult, 'outcome' | 'skipped'> {
  error?: unknown;
}

const skipped = (reason: SkipReason): Verdict => ({ outcome: 'skipped', skipped: reason });

const isSilence = (error: unknown): boolean =>
  isDdbError(error, 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-UNREACHABLE', 'DDB-CANCELLED');

/** No switched-off feature explains these, so they count even if the reader carried on. */
const isSurprise = (error: unknown): boolean =>
  isDdbError(error, 'DDB-NO-PRIVILEGE', 'DDB-AUTH', 'DDB-UNKNOWN-FUNCTION') ||
  /^getClusterDFS/.test(cannotTellOf(error)?.call ?? '') ||
  (isDdbError(error) && /Syntax Error|Unrecognized column/i.test(error.detail.seen ?? ''));

function judge(
  exchanges: Exchange[],
  { value, error }: { value?: unknown; error?: unknown },
  version: string,
): Verdict {
  const failed = exchanges.filter((each) => each.error);
  const silence = [...failed.map((each) => each.error), error].find(isSilence);
  if (silence) return { outcome: 'unanswered', error: silence };
  const fault = exchanges.map((each) => faultOf(each, version)).find(Boolean);
  if (fault) return { outcome: 'unreadable', error: new Implausible(fault) };
  const skip = [error, ...failed.map((each) => each.error)].find((each) => each instanceof Skipped);
  if (skip) return skipped(skip.reason);
  const isTooNew = ({ request }: Exchange): boolean =>
    functionsIn(request).some((name) => !hasArrived(version, capabilityOf(name)?.since));
  const refusals = failed.filter((each) => !isTooNew(each)).map((each) => each.error);
  const isRefusal = failed.some((each) => each.error === error);
  if (error && !isRefusal) return { outcome: 'unreadable', error };
  if (isGarbled(value))
    return { outcome: 'unreadable', error: new Implausible('a value is missing or has an unexpected type') };
  if (failed.length === 0) return { outcome: 'read' };
  if (value === undefined)
    return refusals.length > 0 ? { outcome: 'rejected', error: refusals.at(-1) } : skipped('version');
  const surprise = refusals.find(isSurprise);
  return surprise
    ? { outcome: 'rejected', error: surprise }
    : { outcome: 'fallback', error: failed[0]?.error };
}

export interface QueriedNode {
  role: QueryRole;
  alias: string;
  /** Opens a signed-in session. It is called again after a timeout has closed one. */
  open(): Promise<DdbSession>;
  /** As `performance.now()`. No query starts later. */
  deadline: number;
}

/** Runs the queries of a node's role, one at a time. Throws only if the node cannot be opened or tells no version. */
export async function queryNode(
  { role, alias, open, deadline }: QueriedNode,
  samples: Samples,
): Promise<Unmasked<RoleResult>> {
  let session = await open();
  let isLost = false;
  const allowance = new ScanAllowance(session.site);

  async function obstacle({ isHeavy }: Query): Promise<SkipReason | undefined> {
    if (isLost) return 'disconnected';
    if (performance.now() > deadline) return 'time';
    if (isHeavy && !((samples.chunkCount ?? Number.NaN) <= SMALL_CLUSTER)) return 'budget';
    if (session.open) return undefined;
    session.close();
    try {
      session = await open();
      return undefined;
    } catch (error) {
      if (!isAppError(error)) throw error;
      isLost = true;
      return 'disconnected';
    }
  }

  async function run(name: string, query: Query, number: string): Promise<Unmasked<QueryResult>> {
    const reason = await obstacle(query);
    if (reason) return () => ({ name, outcome: 'skipped', skipped: reason });
    const exchanges: Exchange[] = [];
    const began = performance.now();
    const read = async () => ({
      value: await query.read(watched(session, allowance, exchanges), samples, alias),
    });
    const ended = await read().catch((error: unknown) => ({ error }));
    const ms = Math.round(performance.now() - began);
    const { error, ...verdict } = judge(exchanges, ended, number);
    if (verdict.outcome === 'skipped') return () => ({ name, ...verdict });
    const used = exchanges.flatMap(({ request }) => wordsIn(request));
    const replies = new Set(
      exchanges.flatMap(({ request, reply }) => (reply ? describeReply(request, reply) : [])),
    );
    return (mask) => ({
      name,
      ...verdict,
      ms,
      ...(error !== undefined && { error: maskedError(error, mask, used) }),
      replies: [...replies],
    });
  }

  try {
    const { number } = await version(session, LIMIT);
    const results: Unmasked<QueryResult>[] = [];
    for (const [name, query] of Object.entries({ ...nodeQueries, ...chunkQueries }))
      if (query.on.includes(role)) results.push(await run(name, query, number));
    return (mask) => ({
      role,
      answered: true,
      version: maskVersion(number),
      queries: results.map((each) => each(mask)),
    });
  } finally {
    session.close();
  }
}
