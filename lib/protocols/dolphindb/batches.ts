// Sends the reads of several tables or databases as one tuple, which is the only construct that a batch adds (ADR 086).
import { singleton } from '@/lib/core/singleton';
import { understood } from './cannot-tell';
import { priceScript } from './costs';
import { EXPIRED, within } from './deadline';
import { isDdbError } from './errors';
import { budgetOn } from './overdue';
import { HEAVY_MS } from './retry';
import type { DdbArg, DdbSession, RunOptions } from './session';
import type { Cell, DdbValue } from './value';
import { DEFAULT_LIMIT } from './values';

const BATCH = 20;
const LATE_MS = 5000;
const PAUSE_MS = 10 * 60_000;

/** By `host:port`, when a batch was last late, or failed although none of its reads failed alone. */
const pausedAt = singleton('paused-batches', () => new Map<string, number>());

type Read<Item, Result> = (session: DdbSession, item: Item) => Promise<Result>;

interface Request {
  /** A function's name, or a script. */
  name: string;
  /** Absent if it cannot be part of a tuple. */
  expression: string | undefined;
  options: RunOptions;
  alone(): Promise<DdbValue>;
}
type Waiting = Request & { settle(reply: Promise<DdbValue>): void };
/** Why the reads of a batch have to be repeated. */
type Lost = 'late' | 'failed';

const isPlain = (arg: DdbArg): boolean => typeof arg === 'string' && !/["'\\\p{Cc}]/u.test(arg);

function through(session: DdbSession, send: (request: Request) => Promise<DdbValue>): DdbSession {
  const { host, port, site, id, user } = session;
  return {
    host,
    port,
    site,
    id,
    user,
    login: (...given) => session.login(...given),
    close: () => session.close(),
    get open(): boolean {
      return session.open;
    },
    call(name, args = [], options = {}): Promise<DdbValue> {
      const expression = args.every(isPlain) ? `${name}(${args.map((arg) => `"${arg}"`)})` : undefined;
      return send({ name, expression, options, alone: () => session.call(name, args, options) });
    },
    run(name, options = {}): Promise<DdbValue> {
      const expression = name.replaceAll('\n', ' ');
      return send({ name, expression, options, alone: () => session.run(name, options) });
    },
  };
}

function valueIn(cell: Cell): DdbValue {
  if (cell === null) return { form: 'void' };
  return typeof cell === 'object' && 'form' in cell ? cell : { form: 'scalar', type: 'ANY', value: cell };
}

/** Returns the replies, or why the reads have to be repeated. Throws if that has become impossible. */
async function sendTuple(session: DdbSession, requests: Request[]): Promise<DdbValue[] | Lost> {
  const { timeoutMs, signal } = requests[0]?.options ?? {};
  const isHeavy = (timeoutMs ?? 0) > HEAVY_MS;
  const renewed = async (): Promise<boolean> => !signal?.aborted && Boolean(await session.renew?.());
  try {
    const script = `(${requests.map(({ expression }) => `(${expression})`).join(', ')})`;
    const pending = session.run(script, { timeoutMs, signal });
    // If the node takes no new connection, the batch keeps the time that one read would have had.
    const isLate = !isHeavy && (await within(pending, budgetOn(session.site, LATE_MS))) === EXPIRED;
    if (isLate && (await renewed())) return 'late';
    const reply = await pending;
    if (reply.form !== 'vector' || reply.items.length !== requests.length) return 'failed';
    const checked = reply.items.map(async (cell, at) =>
      understood(requests[at]?.name ?? '', Promise.resolve(valueIn(cell))),
    );
    return await Promise.all(checked);
  } catch (error) {
    const isLate = isDdbError(error, 'DDB-TIMEOUT');
    const mayRenew = isLate ? !isHeavy : isDdbError(error, 'DDB-CLOSED');
    if (session.open || (mayRenew && (await renewed()))) return isLate ? 'late' : 'failed';
    throw error;
  }
}

/** If the reads have to be repeated, returns why. They are then left waiting, so that none sees another's error. */
async function answer(session: DdbSession, waiting: Waiting[]): Promise<Lost | undefined> {
  const joinable = waiting.filter(({ expression }) => expression && priceScript(expression).cost !== 'scan');
  const joined = joinable.length > 1 ? joinable : [];
  const sent = joined.length > 0 ? sendTuple(session, joined) : Promise.resolve([]);
  const replies = await sent.catch(() => []);
  if (!Array.isArray(replies)) return replies;
  for (const request of waiting) {
    const at = joined.indexOf(request);
    // Inside a tuple, a long list is cut.
    const reply = (at < 0 ? Promise.resolve() : sent).then(() => {
      const value = replies[at];
      return !value || ('total' in value && value.total > DEFAULT_LIMIT) ? request.alone() : value;
    });
    await reply.catch(() => {});
    request.settle(reply);
  }
  return undefined;
}

/** Runs the reads side by side, with one call for each of their steps. */
async function together<Item, Result>(
  session: DdbSession,
  items: Item[],
  read: Read<Item, Result>,
): Promise<Result[] | Lost> {
  const waiting: Waiting[] = [];
  const shared = through(session, (request) => new Promise((settle) => waiting.push({ ...request, settle })));
  const results = Promise.all(items.map((item) => read(shared, item)));
  // It is awaited once no request is under way.
  results.catch(() => {});
  for (;;) {
    await new Promise(setImmediate);
    if (waiting.length === 0) return results;
    const lost = await answer(session, waiting.splice(0));
    if (lost) return lost;
  }
}

/**
 * Returns what `read` gives for each item, in order, and throws what it throws. `read` must change nothing, and wait
 * only for its session, to which it sends single expressions. A batch that fails or is late is repeated item by item,
 * so each gets its own error. A batch of heavy reads is never late. Only a session that can be renewed takes batches.
 * After the first `atLeast` items, none is begun after `forMs`. The time lost to a batch does not count.
 */
export async function readEach<Item, Result>(
  session: DdbSession,
  items: Item[],
  read: Read<Item, Result>,
  { forMs = Number.POSITIVE_INFINITY, atLeast = 0 } = {},
): Promise<Result[]> {
  const results: Result[] = [];
  let until = performance.now() + forMs;
  const dueCount = (): number => (performance.now() < until ? items.length : Math.min(atLeast, items.length));
  while (results.length < dueCount()) {
    const began = performance.now();
    const batch = items.slice(results.length, Math.min(results.length + BATCH, dueCount()));
    const isPaused = began - (pausedAt.get(session.site) ?? -PAUSE_MS) < PAUSE_MS;
    const isTried = batch.length > 1 && !isPaused && session.open && session.renew !== undefined;
    const found = isTried ? await together(session, batch, read) : undefined;
    if (Array.isArray(found)) {
      results.push(...found);
      continue;
    }
    until += performance.now() - began;
    const errors: unknown[] = [];
    const single = through(session, ({ alone }) =>
      alone().catch((error: unknown) => {
        errors.push(error);
        throw error;
      }),
    );
    // An error that a batch has shown is traced to its item, even after the time is up.
    const isSought = (): boolean => found === 'failed' && errors.length === 0;
    for (const item of batch) {
      if (!isSought() && results.length >= dueCount()) break;
      const known = errors.length;
      results.push(await read(isTried ? single : session, item));
      // An item that closes the connection must not hide those after it.
      if (isDdbError(errors[known], 'DDB-CLOSED')) await session.renew?.();
    }
    if (found === 'late' || isSought()) pausedAt.set(session.site, performance.now());
  }
  return results;
}
