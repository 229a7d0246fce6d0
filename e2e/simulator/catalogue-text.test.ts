import { expect, test } from 'vitest';
import { abridge, databasesText, digestsOf, expand } from './catalogue-text.ts';

const meta = (url: string, revision: number) => ({
  url,
  revision,
  engine: 'OLAP',
  partitionType: 'VALUE',
  definition: {},
  chunks: [],
});
const old = { a: meta('a', 1), b: meta('b', 1), dropped: meta('dropped', 1) };
const next = { a: meta('a', 1), b: meta('b', 2), '"new"': meta('"new"', 1) };

test('the text of a catalogue is its JSON', () => {
  for (const databases of [{}, next]) expect(databasesText(databases)).toBe(JSON.stringify(databases));
});

test('a follower gets only changed databases, and refuses them if it has lost the others', () => {
  const sent = abridge(next, digestsOf(old));
  expect(sent).toEqual({ ...next, a: expect.any(String) });
  expect(expand(sent, old)).toEqual(next);
  expect(expand(sent, {})).toBeUndefined();
  expect(expand(sent, { a: meta('a', 0) })).toBeUndefined();
});
