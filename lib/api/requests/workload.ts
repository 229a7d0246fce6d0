import 'server-only';
import { z } from 'zod';
import { seesAllScripts } from '@/lib/cluster/records/query-access';
import { Moment } from '@/lib/core/input/dates';
import { expecting, saying } from '@/lib/core/input/rule';
import { checkedPeriod, durationOf } from '@/lib/workspace/workload/period';
import { progressResponse } from '@/lib/workspace/workload/progress-response';
import type { Period } from '@/lib/workspace/workload/types';
import { workloadOf } from '@/lib/workspace/workload/workload';
import { request } from '../request';
import { EpochMs, named, Text } from '../schemas';

const EpochOrMoment = z
  .string()
  .overwrite((text) => Moment.safeParse(text).data ?? text)
  .refine(
    (text) => /^\d{1,15}$/.test(text) || Moment.safeParse(text).success,
    expecting(
      {
        en: 'milliseconds since 1970, or a time with its offset from UTC',
        zh: '1970 年以来的毫秒数，或带时区偏移的时间',
      },
      '2026.01.31T09:30:00+08:00',
    ),
  );

const PeriodQuery = z
  .object({
    since: z
      .string()
      .refine(
        (text) => durationOf(text) !== undefined,
        expecting({ en: 'a length of time in m, h or d', zh: '以 m、h 或 d 为单位的时长' }, '15m'),
      )
      .optional()
      .describe(
        'The length of a period that ends now or at `to`, such as `15m`, `1h` or `2d`. The default is `1h`.',
      ),
    from: EpochOrMoment.optional().describe(
      'The start, instead of `since`: milliseconds since 1970, or an ISO 8601 time with a zone.',
    ),
    to: EpochOrMoment.optional().describe('The end, which is excluded. The default is now.'),
  })
  .refine(({ since, from }) => since === undefined || from === undefined, {
    path: ['since'],
    ...saying({ en: 'Give either since or from.', zh: 'since 和 from 只能指定一个。' }),
  });
type PeriodQuery = z.infer<typeof PeriodQuery>;

const Totals = named(
  'QueryTotals',
  z.object({
    count: z.number(),
    totalMs: z.number(),
    meanMs: z.number(),
    longestMs: z.number(),
    failures: z
      .number()
      .describe(
        'Failed queries in the job log. DolphinDB may not log them, so 0 does not prove that none failed.',
      ),
  }),
);

const Group = Totals.extend({
  key: z.string().describe('The shape, which is the query with its literals masked, or the user’s name.'),
  top: z
    .array(z.object({ key: z.string(), count: z.number(), totalMs: z.number() }))
    .describe('The users of this shape, or the shapes of this user, that took most time.'),
  before: Totals.optional(),
  change: z.enum(['new', 'slower']).optional().describe('Compared with the period before.'),
  example: z
    .object({
      node: z.string(),
      user: z.string(),
      text: z.string(),
      startedAt: EpochMs,
      tookMs: z.number(),
      error: z.string().describe('Empty if it succeeded.'),
    })
    .optional()
    .describe('The slowest query, with secrets masked. Only if you may read other people’s scripts.'),
});

const Grouping = named(
  'QueryGroups',
  z
    .object({
      groups: z.array(Group).describe('In order of total time.'),
      rest: Totals.optional(),
    })
    .describe('`rest` sums up the groups that are not listed.'),
);

const Queries = z.object({
  period: z.object({ from: EpochMs, to: EpochMs }),
  totals: Totals,
  before: Totals.optional(),
  shapes: Grouping,
  users: Grouping,
  hidden: z.number().describe('How many of Deck’s own queries were left out.'),
  unreadableLines: z.number(),
  nodes: z.array(
    z.object({
      node: z.string(),
      source: z
        .enum(['log', 'recent', 'none'])
        .describe(
          '`recent` is the short list in the node’s memory. With `none`, the node’s queries are missing.',
        ),
      why: Text.optional(),
      since: EpochMs.optional().describe(
        'Its oldest record, if that is later than the start of the period before.',
      ),
      unreadableLines: z.number(),
    }),
  ),
});

const timeOf = (text: string): number => (/^\d+$/.test(text) ? Number(text) : Date.parse(text));

function periodOf({ since = '1h', from, to }: PeriodQuery): Period {
  const now = Date.now();
  const end = to === undefined ? now : timeOf(to);
  return checkedPeriod(
    { from: from === undefined ? end - (durationOf(since) ?? 0) : timeOf(from), to: end },
    now,
  );
}

const read = { method: 'GET', tag: 'Streams and jobs', role: 'viewer', input: PeriodQuery } as const;

export const workload = {
  getQueries: request({
    ...read,
    path: '/clusters/{clusterId}/queries',
    summary: 'Summarise the queries of a period, by shape and by user',
    description:
      'Reads the nodes’ job logs, which can take minutes. Closing the connection cancels it. A period lasts at most 7 days. `before` is the period of the same length before it, and is absent unless every node covers it. The summary is incomplete if a node has a `why`.',
    output: Queries,
    async run({ clusterId, ...asked }, { role }, { signal }) {
      const examples = await seesAllScripts(clusterId, role);
      return workloadOf(clusterId, periodOf(asked), { signal, examples });
    },
  }),
  streamQueries: request({
    ...read,
    path: '/clusters/{clusterId}/queries/stream',
    summary: 'Summarise the queries of a period, with progress as server-sent events',
    description:
      'Each `progress` event has `readBytes` and `totalBytes`. The last event is `result`, with the response of `getQueries`, or `problem`. Closing the stream cancels the work.',
    download: 'text/event-stream',
    async run({ clusterId, ...asked }, { role, token }, { signal }) {
      const period = periodOf(asked);
      const examples = await seesAllScripts(clusterId, role);
      return progressResponse({ signal, isForScript: token !== undefined }, async (watched) =>
        Queries.parse(await workloadOf(clusterId, period, { ...watched, examples })),
      );
    },
  }),
};
