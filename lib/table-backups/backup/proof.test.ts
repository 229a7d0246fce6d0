import { expect, test } from 'vitest';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import { type Final, proveTable } from './proof';
import type { TableShape } from './work-state';

const untold = unclearReply('getTabletsMeta', 'not supported');
const files = (...ids: string[]) => new Map(ids.map((id) => [id, 100]));
const listing = (...rows: number[]) =>
  rows.map((each, at) => ({ chunkId: `c${at}`, chunkPath: `dfs://d/${at}/t`, rows: each }));
const chunks = (more: object) =>
  [0, 1].map((at) => ({ table: 't', chunkId: `c${at}`, dfsPath: `/d/${at}/t`, ...more }));

function answer(
  engine: string,
  final: Partial<Final>,
  ...rest: [ReturnType<typeof listing> | typeof untold, Map<string, number>]
) {
  const proof = proveTable({ name: 't', engine } as TableShape, final as Final, ...rest);
  return proof.problems.length > 0 ? 'no' : proof.untold ? 'cannot tell' : 'yes';
}

test.each([
  ['fails', untold, files('c0', 'c1'), 'cannot tell'],
  ['fails, and the files have other names', untold, files(), 'cannot tell'],
  ['fails, and a partition has no files', untold, files('c0'), 'no'],
  ['counts no rows at all', listing(0, 0), files('c0', 'c1'), 'cannot tell'],
  ['is empty', [], files('c0', 'c1'), 'cannot tell'],
  ['is empty, as the directory is', [], files(), 'no'],
  ['lacks the rows of one partition', listing(5, 0), files('c0', 'c1'), 'no'],
])('the backup’s list %s', (_, listed, stored, expected) => {
  expect(answer('OLAP', { chunks: chunks({ rows: 5 }) }, listed, stored)).toBe(expected);
});

test.each([
  ['OLAP', [10, 10], [5, 5], 'yes'],
  ['OLAP', [5, 5], [5], 'yes'],
  ['OLAP', [10, 10], [5], 'no'],
  ['OLAP', [8, 12], [5, 5], 'yes'],
  ['OLAP', [4, 12], [5], 'cannot tell'],
  ['OLAP', [11, 12], [5, 5], 'cannot tell'],
  ['OLAP', [undefined, undefined], [5, 5], 'cannot tell'],
  ['TSDB', [8, 8], [5, 5], 'yes'],
  ['TSDB', [5, 5], [5], 'cannot tell'],
  ['TSDB', [11, 11], [5, 5], 'no'],
])(
  'without tablets, a table of %s with the counts %j and the backup %j: %s',
  (engine, counts, rows, expected) => {
    const counted = counts.map((t) => ({ untold, rows: { t }, hasAllChunks: true }));
    const final = { chunks: chunks({ mayBeEmpty: true }), counted };
    expect(answer(engine, final, listing(...rows), files())).toBe(expected);
  },
);
