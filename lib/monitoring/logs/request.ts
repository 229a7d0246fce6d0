import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { expecting } from '@/lib/core/input/rule';
import { DATE_EXAMPLES, DATE_WORDS } from '@/lib/core/input/typed-date';
import { readCursors } from './cursors';
import { readMoment } from './format';
import { type LogFilter, logKinds, logLevels, logTransports } from './types';

/** More nodes would fetch more lines than a user can read at once. */
export const MAX_NODES = 12;

const list = z.string().transform((text) => text.split(',').filter(Boolean));
const nodes = list.pipe(z.array(z.string().max(200)).min(1).max(MAX_NODES));
const flag = z.enum(['0', '1']).transform((value) => value === '1');

const whichLog = { kind: z.enum(logKinds).default('log'), via: z.enum(logTransports).default('auto') };

/** The query for following logs. */
export const FollowQuery = z.object({
  nodes,
  ...whichLog,
  levels: list.pipe(z.array(z.enum(logLevels))).default([]),
  text: z.string().max(500).default(''),
  case: flag.default(false),
  cursors: z.string().max(4000).transform(readCursors).optional(),
});
export type FollowQuery = z.output<typeof FollowQuery>;

/** The query for a page of a log. */
export const PageQuery = FollowQuery.extend({
  /** The direction: `older` and `newer` need cursors, `at` needs a time. */
  to: z.enum(['newest', 'older', 'newer', 'at']).default('newest'),
  at: z
    .string()
    .max(40)
    .refine((text) => readMoment(text) !== undefined, expecting(DATE_WORDS.moment, DATE_EXAMPLES.moment))
    .optional(),
});
export type PageQuery = z.output<typeof PageQuery>;

/** The query for a download. */
export const DownloadQuery = z.object({ node: z.string().max(200), ...whichLog });
export type DownloadQuery = z.output<typeof DownloadQuery>;

/** Returns the filter of a query. Throws LOG-TEXT for text with a newline or NUL, which cannot match a single line. */
export function filterOf(query: { levels: LogFilter['levels']; text: string; case: boolean }): LogFilter {
  if (/[\n\r\0]/.test(query.text)) {
    throw new AppError('LOG-TEXT', {
      en: 'The search text must be a single line.',
      zh: '检索内容只能是一行文本。',
    });
  }
  return { levels: query.levels, text: query.text, ignoreCase: !query.case };
}
