import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { type Catalog, catalogs, type NameScope } from './catalogs';
import { listed, type Named, select } from './select';

/** An id of Deck's own making is never looked up, so a name cannot stand in for a deleted or hidden item. */
const GENERATED = /^(c[a-z\d]{24}|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})$/;
/** Users choose the keys below these fields. */
const OPAQUE = /^(spec|settings)$/;

export const catalogOf = (field: string): Catalog | undefined =>
  catalogs.find(({ fields }) => fields.test(field));

export const unknownName = ({ noun }: Catalog, items: Named[], text: string): AppError =>
  new AppError('NOT-FOUND', {
    en: `There is no ${noun.en} ${show(text)}, or the token does not have access to it.`,
    zh: `${noun.zh} ${show(text)} 不存在，或该令牌无权访问。`,
    ...(items.length > 0 && { seen: listed(items) }),
    remedy:
      items.length > 0
        ? { en: 'Use one of the listed ids or names.', zh: '请使用所列的某个 ID 或名称。' }
        : {
            en: 'Add it to Deck first, or use a token with access to it.',
            zh: '请先将其添加到 Deck，或改用有权访问的令牌。',
          },
  });

type Convert = (text: string, field: string) => Promise<string>;

/** Returns a copy of a parsed input in which every string is converted. */
export async function mapStrings<T>(value: T, convert: Convert, field = ''): Promise<T> {
  if (typeof value === 'string') return (await convert(value, field)) as T;
  if (Array.isArray(value))
    return (await Promise.all(value.map((item) => mapStrings(item, convert, field)))) as T;
  if (!value || Object.getPrototypeOf(value) !== Object.prototype || OPAQUE.test(field)) return value;
  // A user's roles are keyed by cluster.
  const entries = Object.entries(value).map(async ([key, item]) =>
    field === 'clusters' ? [await convert(key, field), item] : [key, await mapStrings(item, convert, key)],
  );
  return Object.fromEntries(await Promise.all(entries));
}

/**
 * Replaces names with ids, going by the names of the fields. An unknown name stays for the handler to reject like an
 * unknown id, unless `strict` asks for NOT-FOUND with the choices. Throws NAME-AMBIGUOUS.
 */
export function withIds<T>(value: T, scope: NameScope, { strict = false } = {}): Promise<T> {
  const lists = new Map<Catalog, Promise<Named[]>>();
  return mapStrings(value, async (text, field) => {
    const catalog = catalogOf(field);
    if (!catalog || text === '' || GENERATED.test(text)) return text;
    const list = lists.get(catalog) ?? catalog.list(scope);
    lists.set(catalog, list);
    const found = select(catalog.noun, await list, text);
    if (!found && strict) throw unknownName(catalog, await list, text);
    return found?.id ?? text;
  });
}
