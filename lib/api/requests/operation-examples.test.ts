import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import type { z } from 'zod';
import { inputOf as fromFlags, type Schema } from '@/lib/cli/client/run-input';
import { settingsOf } from '@/lib/core/commands/deck-command';
import { type Kind, operations } from '@/lib/registry/kinds';
import { jsonSchema } from '../json-schema';
import { catalogOf } from '../names/resolve';
import { parseStrictly } from '../parse';
import { inputOf } from './operations';

const kinds = Object.keys(operations) as Kind[];
const fields = kinds.flatMap((kind) =>
  Object.entries<z.ZodType>((operations[kind].input as unknown as z.ZodObject).shape).map(
    ([name, schema]) => ({ kind, name, schema }),
  ),
);

test.each(kinds)('the example of %s is valid, as JSON and as flags', async (kind) => {
  const { example } = operations[kind];
  expect(parseStrictly(inputOf(kind), example)).toMatchObject(example);
  // The operation's own schema can also have rules that span fields.
  expect(
    operations[kind].input.safeParse({ ...example, clusterId: 'c', upgradeId: 'u' }).error,
  ).toBeUndefined();
  const schema = jsonSchema(inputOf(kind), 'input') as Schema;
  expect(await fromFlags({ set: settingsOf(example) }, schema)).toEqual(example);
});

test('a field that can be empty is optional', () => {
  const needless = fields.filter(({ name, schema }) => {
    const takes = (value: unknown) => isDeepStrictEqual(schema.safeParse(value).data, value);
    return (
      !schema.safeParse(undefined).success &&
      ([[], {}, false, null].some(takes) || (/^(note|reason)$/.test(name) && takes('')))
    );
  });
  expect(needless.map(({ kind, name }) => `${kind} ${name}`)).toEqual([]);
});

test('every id field takes a name, unless its item has none', () => {
  const nameless = ['backupId', 'chunkIds', 'copyId', 'installRunId', 'pointId'];
  const missed = fields.filter(
    ({ name }) => /Ids?$/.test(name) && !catalogOf(name) && !nameless.includes(name),
  );
  expect(missed.map(({ kind, name }) => `${kind} ${name}`)).toEqual([]);
});
