import { z } from 'zod';
import { invalidField } from './parse';

export const Paging = z.object({
  limit: z.coerce
    .number()
    .int()
    .min(1)
    .max(500)
    .default(50)
    .describe('The maximum number of items to return.'),
  cursor: z.string().max(1000).optional().describe('The value of `next` from the previous page.'),
});
export type Paging = z.infer<typeof Paging>;

export interface Page<T> {
  items: T[];
  next: string | null;
}

export const pageOf = <S extends z.ZodType>(item: S) =>
  z.object({
    items: z.array(item),
    next: z.string().nullable().describe('The `cursor` of the next page, or null on the last page.'),
  });

/** A cursor holds the sort key of the last item, so rows that are added or deleted never shift a page. */
function keyIn<S extends z.ZodType>({ cursor }: Paging, schema: S): z.output<S> | undefined {
  if (cursor === undefined) return undefined;
  try {
    return schema.parse(JSON.parse(Buffer.from(cursor, 'base64url').toString()));
  } catch {
    return invalidField(['cursor'], {
      en: 'This pagination cursor is not valid for this list. Use the value of next from the previous page.',
      zh: '该分页游标不适用于此列表。请使用上一页返回的 next 值。',
    });
  }
}

/** Makes a page from sorted rows, of which there is one more than `limit` if another page follows. */
export function toPage<T>(rows: T[], { limit }: Paging, keyOf: (row: T) => unknown): Page<T> {
  const last = rows.length > limit ? rows[limit - 1] : undefined;
  const next = last === undefined ? null : Buffer.from(JSON.stringify(keyOf(last))).toString('base64url');
  return { items: rows.slice(0, limit), next };
}

/** Pages a short list in memory, sorted by a unique key. */
export function pageList<T>(
  all: readonly T[],
  paging: Paging,
  keyOf: (item: T) => string,
  order: 'asc' | 'desc' = 'asc',
): Page<T> {
  const last = textCursor(paging);
  const follows = (a: string, b: string) => (order === 'asc' ? a > b : a < b);
  const rest = all.filter((item) => last === undefined || follows(keyOf(item), last));
  rest.sort((a, b) => (follows(keyOf(a), keyOf(b)) ? 1 : -1));
  return toPage(rest, paging, keyOf);
}

/** Pages a short list in memory, newest first. */
export const pageNewest = <T extends { id: string; createdAt: string }>(all: T[], paging: Paging): Page<T> =>
  pageList(all, paging, ({ createdAt, id }) => `${createdAt} ${id}`, 'desc');

/** Returns the cursor of a list that is sorted by a string. */
export const textCursor = (paging: Paging): string | undefined => keyIn(paging, z.string());

/** Returns the cursor of a list that is sorted by a number. */
export const numberCursor = (paging: Paging): number | undefined => keyIn(paging, z.int32());

/** Returns the Prisma filter for the rows after the cursor of a list sorted by `[field, id]`, newest first. */
export function olderThanCursor(paging: Paging, field: `${string}At`): object {
  const key = keyIn(paging, z.tuple([z.iso.datetime(), z.string()]));
  if (!key) return {};
  const at = new Date(key[0]);
  return { OR: [{ [field]: { lt: at } }, { [field]: at, id: { lt: key[1] } }] };
}
