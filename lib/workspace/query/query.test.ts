import { expect, test } from 'vitest';
import type { DdbValue } from '@/lib/protocols/dolphindb/value';
import { asTable, cellText, displayText } from './as-table';
import { chartOf, pointsOf } from './chart';
import { withoutSecrets } from './clean-script';
import { csvOf } from './csv';
import { namedTables } from './named-tables';

test('passwords are masked in a stored script, in function arguments, assignments and dictionaries', () => {
  const script = `login("admin",
  "s3cret-a")
createUser('eve', 's3cret-b'); conn = mysql::connect("db", 3306, "root", "s3cret-c")
password = "s3cret-d"; opts = {"apiKey": 's3cret-e', token: \`s3cret-f}
select count(*) from t where note = "known-one"`;
  const kept = withoutSecrets(script, (text) => text.replace('known-one', '•••'), 10_000);
  expect(kept).not.toMatch(/s3cret|known-one/);
  expect(kept).toContain('select count(*) from t where note = "•••"');
  expect(withoutSecrets('select 1 + 1', String, 6)).toBe('select…');
});

test.each([
  'select * from t where token="BTC"',
  "select * from t where day = 2024.01.02, t.token = 'BTC-USDT' and (baseToken=`ETH or token_id = `X1)",
  'select * from t\nwhere\n  token = "BTC"\n  and quote_token = "USD"',
])('a condition on a column of traded tokens is stored whole: %s', (script) => {
  expect(withoutSecrets(script, String, 10_000)).toBe(script);
});

test.each([
  'token = "s3cret"',
  'f(url, token="s3cret")',
  'select * from t where a = 1; f(url, token="s3cret")',
  'select * from t where f(url, token="s3cret")',
  '// this or\ntoken = "s3cret"',
  'select * from t where password="s3cret"',
  'select * from t where accessToken="s3cret"',
  'select * from t where token="s3cret0123456789"',
  'select * from t where user="a" and token="s3cret"',
  'update t set a = 1, token="s3cret" where id = 1',
])('a secret stays masked: %s', (script) => {
  expect(withoutSecrets(script, String, 10_000)).not.toContain('s3cret');
});

const all = Array.from({ length: 5 }, (_, i) => [i, `a "${i}", b`]);
const page = (offset: number): DdbValue => ({
  form: 'table',
  columns: [
    { name: 'n', type: 'INT' },
    { name: 'te,xt', type: 'STRING' },
  ],
  rows: all.slice(offset, offset + 2),
  offset,
  total: all.length,
});

test('a CSV export contains every row, and escapes commas and quotes', () => {
  const lines = [...csvOf(page)].join('').split('\r\n');
  expect(lines).toHaveLength(7);
  expect(lines.slice(0, 2)).toEqual(['\ufeffn,"te,xt"', '0,"a ""0"", b"']);
  expect(lines.at(-2)).toBe('4,"a ""4"", b"');
});

test('a CSV export escapes spreadsheet formulas, and leaves negative numbers unchanged', () => {
  const items = ['=1+1', '-1+cmd|x', '-9007199254740993', -1.5];
  const part = (offset: number) =>
    ({ form: 'vector', type: 'ANY', items: items.slice(offset), offset, total: 4 }) as const;
  expect([...csvOf(part)][1]).toBe("'=1+1\r\n'-1+cmd|x\r\n-9007199254740993\r\n-1.5\r\n");
});

test('matrix and vector results are shown as rows, and a void result has none', () => {
  const matrix: DdbValue = {
    form: 'matrix',
    type: 'INT',
    rowLabels: ['x', 'y'],
    columnLabels: null,
    rows: [
      [1, 2],
      [3, null],
    ],
    offset: 0,
    total: 2,
  };
  expect(asTable(matrix)).toMatchObject({
    columns: [{ name: '' }, { name: '0' }, { name: '1' }],
    rows: [
      ['x', 1, 2],
      ['y', 3, null],
    ],
  });
  expect(asTable({ form: 'void' })).toBeUndefined();
  const vector: DdbValue = { form: 'vector', type: 'INT', items: [1, null, 3], offset: 0, total: 3 };
  expect(asTable(vector)?.rows).toEqual([[1], [null], [3]]);
  expect(cellText(vector)).toBe('[1, , 3]');
});

const trades = (rows: (string | number | null)[][]) => ({
  table: {
    form: 'table' as const,
    columns: [
      { name: 'day', type: 'DATE' },
      { name: 'symbol', type: 'SYMBOL' },
      { name: 'price', type: 'DOUBLE' },
      { name: 'qty', type: 'DECIMAL64' },
    ],
    rows,
    offset: 0,
    total: rows.length,
  },
  step: 1,
});
const day = (date: number) => Date.UTC(2024, 0, date);

test('a chart uses a time axis and one line per symbol when dates repeat, whatever the row order', () => {
  const rows = [
    ['2024.01.03', 'A', 3, '1.50'],
    ['2024.01.02', 'B', null, '2.50'],
    ['2024.01.02', 'A', 2, '3.50'],
  ];
  expect(chartOf(trades(rows), {})).toMatchObject({
    kind: 'lines',
    x: 'day',
    by: 'symbol',
    scale: 'time',
    at: [day(2), day(3)],
    lines: [
      { name: 'B', values: [null, undefined] },
      { name: 'A', values: [2, 3] },
    ],
  });
  const all = chartOf(trades(rows), { kind: 'bars', by: '', values: ['qty', 'gone'] });
  expect(all).toMatchObject({ at: [0, 1, 2], labels: ['2024.01.02', '2024.01.02', '2024.01.03'] });
  expect(all?.lines).toEqual([{ name: 'qty', values: [2.5, 3.5, 1.5] }]);
});

test('a line of a very different magnitude from the first gets a second axis, unless that is turned off', () => {
  const result = trades([
    ['2024.01.02', 'A', 2, '90000'],
    ['2024.01.03', 'A', -3, '10'],
  ]);
  const request = { by: '', values: ['price', 'qty'] };
  const sides = (more: object) => chartOf(result, { ...request, ...more })?.lines.map(({ right }) => right);
  expect(sides({})).toEqual([undefined, true]);
  expect(sides({ twoScales: false })).toEqual([undefined, undefined]);
  expect(chartOf(result, { ...request, values: ['price'] })).toMatchObject({ uneven: false });
});

test('a chart samples rows evenly from a long result, and is omitted without a numeric column', () => {
  const long = pointsOf((offset, limit) => {
    const rows = Array.from({ length: Math.min(limit, 12_000 - offset) }, (_, i) => [offset + i]);
    return { form: 'table', columns: [{ name: 'n', type: 'INT' }], rows, offset, total: 12_000 };
  });
  expect(long).toMatchObject({ step: 3, table: { rows: { length: 4000, 3999: [11_997] } } });
  expect(chartOf(long!, { x: '' })?.at.slice(0, 2)).toEqual([1, 4]);
  const texts = {
    form: 'table' as const,
    columns: [{ name: 's', type: 'STRING' }],
    rows: [['a']],
    offset: 0,
    total: 1,
  };
  expect(chartOf({ table: texts, step: 1 }, {})).toBeUndefined();
});

test('finds the tables that a script loads, even when the database is given as a variable', () => {
  const script = `db = database("dfs://trades")
t = loadTable("dfs://ref data", 'days'); select * from loadTable(db, \`fills) where x = 1; loadTable(db, "fills")
loadTable(nobody, "knows")`;
  expect(namedTables(script)).toEqual([
    { database: 'dfs://ref data', name: 'days' },
    { database: 'dfs://trades', name: 'fills' },
  ]);
});

test.each([
  [10.512421999999864, '10.512422'],
  [-(0.1 + 0.2), '-0.3'],
  [1 / 3, '0.333333333333'],
  [1.2345678e-9, '1.2345678e-9'],
  [1234.56789012, '1234.56789012'],
  [98765432109.8765, '98765432109.8765'],
  [12345678901234.56, '12345678901234.56'],
  [Number.MAX_SAFE_INTEGER, '9007199254740991'],
  ['0.123456789012345678', '0.123456789012345678'],
])('%s is displayed as %s and copied exactly', (value, shown) => {
  expect(displayText(value)).toBe(shown);
  expect(displayText([value, null])).toBe(`[${shown}, ]`);
  expect(cellText(value)).toBe(String(value));
  expect(
    [
      ...csvOf((offset) => ({
        form: 'vector',
        type: 'DOUBLE',
        items: offset ? [] : [value],
        offset,
        total: 1,
      })),
    ][1],
  ).toBe(`${value}\r\n`);
});

test('a FLOAT is displayed and exported without spurious digits', () => {
  const floats = (offset: number): DdbValue => ({
    form: 'vector',
    type: 'FLOAT',
    items: offset ? [] : [Math.fround(10.1)],
    offset,
    total: 1,
  });
  expect([...csvOf(floats)][1]).toBe('10.1\r\n');
  expect(displayText(Math.fround(10.1), 'FLOAT')).toBe('10.1');
  expect(displayText([Math.fround(12345.67)], 'FLOAT[]')).toBe('[12345.67]');
  expect(displayText(2 ** 40, 'FLOAT')).toBe('1099511627776');
});
