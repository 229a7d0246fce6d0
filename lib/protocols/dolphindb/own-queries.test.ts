// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings quote source code
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isOwnQuery, ownQuery } from './own-queries';

test.each([
  ownQuery('exec', 'count(*)', 'loadTable("dfs://a", "t")'),
  ownQuery('select', 'top 100 *', 'loadTable("dfs://a", "t") where k == 1'),
  'select [4] top 100 sym,px,1 as deckProbe from ticks',
  'update loadTable("dfs://deck_rehearsal_0a1b2c3d_olap", "t") set qty = 1',
])('%s is Deck’s own', (text) => expect(isOwnQuery(text)).toBe(true));

test.each([
  'exec count(*) from loadTable("dfs://a", "t")',
  'select deckProbe from loadTable("dfs://deck_hands", "t")',
  'select px as deckProbes from ticks where note == "deckProbe"',
])('%s is a user’s', (text) => expect(isOwnQuery(text)).toBe(false));

test('Deck sends no query on a stored table without its mark', () => {
  // What follows `from` is a server function such as getChunksMeta(), or is listed here as no stored table.
  const allowed = [
    'lib/cli/commands/query.ts loadTable',
    'lib/operations/deploy/tutorial-scripts.ts pt',
    'lib/protocols/dolphindb/chunk-census.ts ${LOCAL_TABLETS}',
    'lib/protocols/dolphindb/chunk-files.ts ${source}',
    'lib/protocols/dolphindb/own-queries.ts ${from}',
    'lib/protocols/dolphindb/paged-rows.ts deckRows',
    'lib/protocols/dolphindb/replicas.ts ${source}',
    'lib/protocols/dolphindb/shell-variables.ts ${name}',
  ];
  const query =
    /(?:[`'(]|^|= |\$\{verb\} )(?:select|exec|\$\{what\})[^\n]*? from (?!where |get[A-Z]\w+\(|listTables\(|defs\(|objs\()(\$\{[^}]+\}|\w+)/gm;
  const found = readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test)\.ts$/.test(name) && !/^testing\/|\/generated\//.test(name))
    .flatMap((name) => {
      const code = readFileSync(`lib/${name}`, 'utf8').replace(/^\s*(\/\/|\/?\*).*$/gm, '');
      return [...code.matchAll(query)].map(([, table]) => `lib/${name} ${table}`);
    });
  expect([...new Set(found)].sort()).toEqual(allowed);
});
