import 'server-only';
import { z } from 'zod';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { counted } from '@/lib/core/text';
import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import {
  addPartitionsCall,
  TIME_TYPES,
  type TimeKeys,
  timeLevels,
  timeOfKey,
} from '@/lib/protocols/dolphindb/time-levels';
import type { Action, ActionContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { DatabasePath, onAnyNode, standingFindings, standingOf } from '../database-change';
import { isReadable, keyAt, missingKeys } from './keys';

const Args = z.object({
  database: DatabasePath,
  level: z.number().int(),
  kind: z.enum(['RANGE', 'VALUE']),
  type: z.enum(TIME_TYPES),
  width: z.object({ unit: z.enum(['month', 'ms']), size: z.number().int().positive() }),
  /** It moves with the date and with the values that writers add, which must not void an approval. */
  reviewedState: z.object({
    origin: z.number(),
    /** The start of the first new partition, and the end of the last. */
    start: z.number(),
    end: z.number(),
  }),
});
type Args = z.infer<typeof Args>;

/** Returns the reviewed values, or the reviewed bounds with the one that they continue. */
function reviewedKeys({ kind, width, reviewedState: { origin, start, end } }: Args): WallTime[] {
  const keys = [start];
  for (let i = 0; keyAt({ origin, width }, i) < end; i++)
    if (keyAt({ origin, width }, i) > start) keys.push(keyAt({ origin, width }, i));
  return kind === 'RANGE' ? [...keys, end] : keys;
}

const changed = (database: string) =>
  new AppError('EXTEND-CHANGED', {
    en: `The partition scheme of ${show(database)} has changed since the review.`,
    zh: `${show(database)} 的分区方案在检查之后发生了变化。`,
    remedy: {
      en: 'Extend the partitions again, with a new review.',
      zh: '请重新检查，再扩展分区。',
      targets: ['operation extend-partitions'],
    },
  });

/** Returns the keys for the call that is still needed, or none. Throws EXTEND-CHANGED. Pure. */
export function keysToSend(args: Args, levels: TimeKeys[]): WallTime[] {
  const { kind, type, width, reviewedState } = args;
  const level = levels.find((each) => each.level === args.level);
  if (level?.kind !== kind || level.type !== type || !isReadable(level)) throw changed(args.database);
  const missing = missingKeys(level, { origin: reviewedState.origin, width }, reviewedState.end);
  const keys =
    kind === 'RANGE' && missing.length > 0 ? [timeOfKey(level.keys.at(-1) ?? ''), ...missing] : missing;
  const reviewed = new Set(reviewedKeys(args));
  if (keys.some((key) => !reviewed.has(key))) throw changed(args.database);
  return keys;
}

const stillNeeded = (ctx: ActionContext, args: Args): Promise<WallTime[]> =>
  onAnyNode(ctx, async (session, options) => {
    const blockers = standingFindings(args.database, await standingOf(session, args.database, options));
    if (blockers.length > 0) throw refusalOf(blockers);
    return keysToSend(args, (await timeLevels(session, args.database, options)).levels);
  });

/** Adds the reviewed partitions that one time level still lacks. */
export const addTimePartitions: Action<Args> = {
  name: 'add-time-partitions',
  // It changes the scheme under the database's writers.
  impact: 'disruptive',
  isRepeatable: true,
  args: Args,
  describe: (args) => ({
    commands: [
      `# on a data node, without the partitions that exist: ${addPartitionsCall(args.database, args, reviewedKeys(args))}`,
    ],
  }),
  check: async (ctx, args) => ((await stillNeeded(ctx, args)).length > 0 ? 'needed' : 'done'),
  async apply(ctx, args) {
    const { database, kind } = args;
    const keys = await stillNeeded(ctx, args);
    if (keys.length === 0) return;
    await onAnyNode(ctx, (session, options) =>
      session.run(addPartitionsCall(database, args, keys), { ...options, timeoutMs: 2 * MINUTE }),
    );
    if ((await stillNeeded(ctx, args)).length > 0)
      throw new AppError('EXTEND-INCOMPLETE', {
        en: `DolphinDB accepted the new partitions, but the scheme of ${show(database)} does not have all of them.`,
        zh: `DolphinDB 已接受新增分区的请求，但 ${show(database)} 的分区方案中仍缺少部分分区。`,
        remedy: {
          en: 'Resume the run, which adds only the missing partitions.',
          zh: '请继续该任务，Deck 只会添加缺少的分区。',
        },
      });
    const count = keys.length - (kind === 'RANGE' ? 1 : 0);
    ctx.log({
      en: `${database} has ${counted(count, 'new time partition')}. Writers and subscriptions must call loadTable again.`,
      zh: `已为 ${database} 添加 ${count} 个时间分区。写入程序和订阅须重新执行 loadTable。`,
    });
  },
};
