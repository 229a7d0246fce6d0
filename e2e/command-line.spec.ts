// @needs hosts=1
import { runningCluster } from './support/arrange.ts';
import { commandFor, newToken } from './support/deck-command.ts';
import { hosts, killNode } from './support/hosts.ts';
import { signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { ask, versions } from './support/programs.ts';
import { expect, test } from './support/test.ts';
import { buildZip } from './support/upgrade.ts';

test.use({ scenario: runningCluster });

const rows = async (table: string): Promise<number> =>
  Number(await ask(`exec count(*) from loadTable("dfs://m", "${table}")`));

test('the verbs restart a dead node, restore a dropped table, upgrade and roll back', async ({
  page,
  deck,
}) => {
  test.slow();
  await signIn(page);
  const run = await commandFor(deck.url, await newToken(page, deck.url, 'verbs', 'administrator'));
  await page.goto('about:blank');
  const succeeds = (line: string, ...more: string[]): string => {
    const { code, text } = run(line, ...more);
    expect(code, text).toBe(0);
    return text;
  };
  /** Expects a refusal without the cluster's name, then adds the flags that it names. */
  const confirmed = (line: string, ...more: string[]): string => {
    const { code, text } = run(line, ...more, '--yes');
    expect([code, text]).toEqual([3, expect.stringContaining('add: --confirm market-data')]);
    return succeeds(
      [line, '--confirm market-data', ...(text.match(/--accept [A-Z][\w@./:-]+/g) ?? [])].join(' '),
      ...more,
    );
  };
  const shows = (row: RegExp) =>
    until(`the status ${row}`, async () => row.test(run('status market-data').text));
  const old = await versions();
  const [first = ''] = hosts;

  await killNode(first, 'datanode');
  await shows(/^\s*datanode1 .* (stopped|down)/m);
  expect(run('stop market-data --confirm market-data', '').code).toBe(2);
  expect(succeeds('restart market-data datanode1 --yes')).toMatch(new RegExp(`${first} .*: done`));
  expect(await versions()).toEqual(old);

  await ask(`t = table(1..3 as k, 1..3 as v)
db = database("dfs://m", VALUE, 1..3)
db.createPartitionedTable(t, "dropped", "k").append!(t)
db.createPartitionedTable(t, "other", "k").append!(t)`);
  succeeds('backups create market-data --dir /opt/dolphindb/.deck/table-backups');
  await ask(`dropTable(database("dfs://m"), "dropped")
loadTable("dfs://m", "other").append!(table([1] as k, [4] as v))`);
  succeeds('backups restore market-data latest --database dfs://m --table dropped');
  expect([await rows('dropped'), await rows('other')]).toEqual([3, 4]);

  const upgraded = confirmed('upgrade market-data', buildZip('2.00.12.1'));
  expect(await versions()).toEqual(['2.00.12.1']);
  expect(upgraded).toMatch(/deck (run upgrade-)?rollback/);
  succeeds(/deck (run upgrade-finalize .*)/.exec(upgraded)?.[1] ?? upgraded, '--dry-run');
  confirmed('rollback market-data');
  expect([await versions(), await rows('other')]).toEqual([old, 4]);
});
