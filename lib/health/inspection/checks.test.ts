import { expect, test } from 'vitest';
import { withEarlier } from './outcome';
import { attempt } from './reader';
import { checkStamps } from './replicas';
import { sampleChunks } from './samples';
import { checkSortKeys } from './storage';
import { checkVersions } from './versions';

const why = { en: 'Down.', zh: '已停止。' };
const node = <T>(alias: string, facts: T) => ({ source: alias, value: { alias, host: 'h', ...facts } });

test('an odd version stays reported, with its age, until that node is read again', () => {
  const usual = ['a', 'b'].map((alias) => node(alias, { version: '3.00.2' }));
  const { findings } = checkVersions([node('c', { version: '3.00.2.1' }), ...usual]);
  const first = { id: 'versions', title: why, page: '', checkedAt: 'first', findings };
  const unread = checkVersions([{ source: 'c', why }, ...usual]);
  const second = { ...first, checkedAt: 'second', ...withEarlier(unread, first) };
  expect(withEarlier(unread, second)).toMatchObject({
    findings: [{ alias: 'c', seenAt: 'first' }],
    notChecked: { en: 'c: Down.' },
  });
  const fixed = checkVersions([node('c', { version: '3.00.2' }), ...usual, { source: 'd', why }]);
  expect(withEarlier(fixed, second).findings).toEqual([]);
});

test('a read that hangs ends at the deadline', async () => {
  const deadline = new AbortController();
  const reading = attempt({ signal: deadline.signal, clean: String }, 'a', () => new Promise(() => {}));
  deadline.abort();
  expect(await reading).toMatchObject({ source: 'a', why: { en: 'The inspection ran out of time.' } });
});

test('schema files differ by size, but not because of a write between two reads', () => {
  const stamp = { id: '1', path: '/d/t.tbl', version: 1, bytes: 49, commit: 7 };
  const against = (change: object) =>
    checkStamps([node('a', { stamps: [stamp] }), node('b', { stamps: [{ ...stamp, ...change }] })]).findings;
  expect(against({ bytes: 50 })).toMatchObject([{ seen: 'a: cid=7, size=49; b: cid=7, size=50' }]);
  expect(against({ bytes: 50, version: 2, commit: 8 })).toEqual([]);
});

test('keys that repeat in level files count once, and a missing function is named', () => {
  const chunks = [{ table: 'dfs://d/t', chunk: '1', files: 10, entries: 5000 }];
  expect(checkSortKeys([node('a', { chunks }), node('b', { chunks: undefined })]).findings).toMatchObject([
    { rule: 'INSPECT-UNSUPPORTED', seen: 'getTSDBDataStat: b' },
  ]);
});

test('samples are bounded, and count keys only in TSDB databases', () => {
  const recent = Array.from({ length: 5000 }, (_, i) => ({
    id: String(i),
    path: `${i % 2 ? '/a/b' : '/a'}/${i}/x`,
    aliases: ['n'],
  }));
  const { stamps, sortKeys } = sampleChunks(
    recent,
    new Map(Object.entries({ 'dfs://a': 'OLAP', 'dfs://a/b': 'TSDB' })),
  );
  expect(stamps.get('n')).toHaveLength(200);
  expect(sortKeys.get('n')).toEqual(['1', '3', '5']);
});
