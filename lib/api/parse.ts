import { z } from 'zod';
import type { Text } from '@/lib/core/text';

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

function droppedPaths(given: unknown, parsed: unknown, path: string[]): string[][] {
  if (!isRecord(given) || !isRecord(parsed)) return [];
  return Object.keys(given).flatMap((key) =>
    Object.hasOwn(parsed, key) ? droppedPaths(given[key], parsed[key], [...path, key]) : [[...path, key]],
  );
}

const rejection = (paths: string[][], text: Text): z.ZodError =>
  new z.ZodRealError(paths.map((path) => ({ code: 'custom', path, message: text.en, text })));

/** Rejects the fields, at any depth, that parsing has dropped: a misspelt `aliases` would otherwise stop a whole cluster. */
export function requireKnown(given: unknown, parsed: unknown): void {
  const dropped = droppedPaths(given, parsed, []).slice(0, 20);
  if (dropped.length === 0) return;
  throw rejection(dropped, {
    en: 'Unknown field. Check its spelling, or remove it.',
    zh: '未知字段，请检查拼写或将其删除。',
  });
}

/** Parses like `schema.parse`, but also rejects unknown fields. */
export function parseStrictly<S extends z.ZodType>(schema: S, given: unknown): z.output<S> {
  const parsed = schema.parse(given);
  requireKnown(given, parsed);
  return parsed;
}

/** A repeated parameter becomes a list, which its schema may reject. */
export function queryOf({ searchParams }: URL): Record<string, unknown> {
  return Object.fromEntries(
    [...searchParams.keys()].map((name) => {
      const all = searchParams.getAll(name);
      return [name, all.length > 1 ? all : all[0]];
    }),
  );
}

/** Throws the same error as a schema would for one field. */
export function invalidField(path: string[], text: Text): never {
  throw rejection([path], text);
}
