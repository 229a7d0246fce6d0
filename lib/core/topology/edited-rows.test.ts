import { expect, test } from 'vitest';
import { editedRows, governedBy, withValueFor } from './edited-rows';
import { effectiveRows } from './node-rows';

const aliases = ['dn1', 'dn2', 'dn3', 'cn1'];
const values = (text: string) => aliases.map((alias) => effectiveRows(text, alias)[0]?.value);

test.each([
  ['a line for all nodes', 'x=1\n', 'x=1\n'],
  ['a pattern with an exception', 'dn%.x=1\ndn2.x=2\nx=3\n', 'dn%.x=1\ndn2.x=2\nx=3\n'],
  ['a line that already has the new value', 'x=1\n', 'x=9\n'],
  ['a new line', 'x=1\n', 'dn%.x=9\nx=1\n'],
])('saving for any selection changes only those nodes: %s', (_, base, text) => {
  const [row] = editedRows(base, text, aliases, new Map());
  const offered = governedBy(row);
  for (let bits = 1; bits < 2 ** offered.length; bits++) {
    const chosen = offered.filter((_, at) => bits & (1 << at));
    expect(values(withValueFor(text, row, chosen, '9'))).toEqual(
      values(base).map((value, at) => (chosen.includes(aliases[at]) ? '9' : value)),
    );
  }
  expect(withValueFor(text, row, offered, '9')).toBe(text.replace(/=\d/, '=9'));
});

test('renamed and removed lines keep their identity and place', () => {
  const base = 'a=1\nmaxMemSize=2\nc=3\nc=4\n';
  const before = editedRows(base, base, aliases, new Map());
  const rows = editedRows(
    base,
    'dn1.b=2\nc=3\nd=4\n',
    aliases,
    new Map([
      ['dn1.b', before[1].id],
      ['d', before[3].id],
    ]),
  );
  expect(rows).toMatchObject(before.map(({ id }) => ({ id })));
  expect(rows.map(({ removed }) => removed)).toEqual([true, false, false, false]);
  expect(rows.map(({ saved }) => saved?.value)).toEqual(['1', '2', '3', '4']);
});
