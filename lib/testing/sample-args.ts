import fc from 'fast-check';
import { z } from 'zod';
import type { Action } from '@/lib/runs/action';

export type Schema = Record<string, unknown> & { type?: string };
/** Returns the value to use for a field, or undefined if any value will do. */
type Own = (name: string, schema: Schema) => unknown;

const ONE = { numRuns: 1, seed: 1 };

function sample(schema: Schema, own: Own, name = ''): unknown {
  if ('const' in schema) return schema.const;
  const [first] = (schema.enum ?? schema.anyOf ?? schema.oneOf ?? []) as unknown[];
  if (first) return schema.enum ? first : sample(first as Schema, own, name);
  const [type] = [schema.type].flat();
  if (type === 'object') {
    const properties = Object.entries((schema.properties ?? {}) as Record<string, Schema>);
    return Object.fromEntries(properties.map(([key, value]) => [key, sample(value, own, key)]));
  }
  if (type === 'array') return [sample(schema.items as Schema, own, name)];
  if (type === 'boolean') return false;
  const wanted = own(name, schema);
  if (wanted !== undefined) return wanted;
  if (type === 'integer' || type === 'number') return 1;
  if (schema.format === 'date-time') return '2026-01-01T00:00:00.000Z';
  if (schema.format === 'uri') return 'http://127.0.0.1/';
  if (schema.pattern) return fc.sample(fc.stringMatching(new RegExp(String(schema.pattern))), ONE)[0];
  return name;
}

/** Returns arguments that fit an action's schema, every field filled. */
export function sampleArgs<A>({ args }: Action<A>, own: Own): A {
  return args.parse(sample(z.toJSONSchema(args, { io: 'input' }) as Schema, own));
}
